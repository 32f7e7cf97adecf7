package io.timecoin.cli;

import java.io.Console;
import java.util.Optional;

/**
 * Prompts on the terminal that is both standard input and standard output. It need not be the controlling terminal:
 * a command under {@code su -c} has none.
 */
record ConsolePrompter(Console console) implements Prompter {
    @Override
    public Optional<String> readLine(String prompt) {
        return Optional.ofNullable(console.readLine("%s", prompt));
    }

    @Override
    public Optional<char[]> readSecret(String prompt) {
        return Optional.ofNullable(console.readPassword("%s", prompt));
    }

    @Override
    public boolean isStandardInput() {
        return true;
    }
}
