package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

/** The result of a command. The output includes standard error. */
public record CommandResult(int exitCode, String output) {
    /** Fails the test unless the exit code is 0. */
    public CommandResult succeeded() {
        assertThat(exitCode).as("exit code of a command that printed:\n%s", output).isZero();
        return this;
    }
}
