package io.timecoin.node.app.command;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;

/**
 * Prompts the user for options missing from the command line.
 *
 * @param answers the user's input; empty disables prompting
 */
record InitPrompter(Optional<BufferedReader> answers) {
    /** Prompts only if both input and output are a terminal, so that a script never blocks. */
    static InitPrompter onTerminal() {
        return new InitPrompter(
                Optional.ofNullable(System.console())
                        .filter(Console::isTerminal)
                        .map(console -> new BufferedReader(console.reader())));
    }

    /**
     * Returns the given value, or prompts for one.
     *
     * @param proposal the default, used for an empty answer and when prompting is disabled
     */
    String ask(PrintWriter out, Optional<String> given, String question, String proposal) throws IOException {
        if (given.isPresent() || answers.isEmpty()) {
            return given.orElse(proposal);
        }
        out.print(question + (proposal.isEmpty() ? ": " : " [" + proposal + "]: "));
        out.flush();
        String answer = answers.get().readLine();
        return answer == null || answer.isBlank() ? proposal : answer.strip();
    }
}
