package io.timecoin.cli;

/** Selects the output format of a command. */
public enum Format {
    TEXT,
    JSON
}
