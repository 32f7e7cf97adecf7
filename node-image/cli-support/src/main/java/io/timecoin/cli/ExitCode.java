package io.timecoin.cli;

import io.timecoin.api.text.CheckedOutput;

/** Lists the process exit codes, which {@code timenet --help-all} documents. */
public enum ExitCode {
    OK(0),
    FAILED(1),
    BAD_INPUT(2),
    NOT_FOUND(3),
    TIMED_OUT(4),
    SUPERSEDED(5),
    OUTPUT_LOST(CheckedOutput.EXIT_CODE);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }
}
