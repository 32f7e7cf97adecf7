package io.timecoin.cli;

import java.io.IOException;
import java.util.Optional;

/** Asks the user questions at their terminal, wherever the output of the command goes. */
public interface Prompter {
    /** Shows the prompt and reads a line; empty if the input has ended. */
    Optional<String> readLine(String prompt) throws IOException;

    /** Shows the prompt and reads a line without echo; empty if the input has ended or cannot be read in secret. */
    Optional<char[]> readSecret(String prompt) throws IOException;

    /** Moves to a new line after a prompt that was interrupted. Another thread may still wait at that prompt. */
    void endLine();

    /** Whether standard input comes from a terminal too, and not from a file or a pipe. */
    boolean isStandardInput() throws IOException;
}
