package io.timecoin.node.log;

/** The supported log formats. */
public enum LogFormat {
    /** Human-readable text. */
    TEXT,
    /** Logback's JSON, with the fields of an event as strings in a list. */
    JSON,
    /** JSON in the Elastic Common Schema, with flat, typed fields. */
    ECS
}
