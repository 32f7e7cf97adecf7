package io.timecoin.cli;

import java.io.Console;
import java.io.IOException;
import java.util.Optional;

/**
 * Prompts on the terminal that is both standard input and standard output. It need not be the controlling terminal: a
 * command under {@code su -c} has none.
 */
record ConsolePrompter(Console console) implements Prompter {
    @Override
    public Optional<String> readLine(String prompt) {
        return Optional.ofNullable(console.readLine("%s", prompt));
    }

    @Override
    public Optional<char[]> readSecret(String prompt) throws IOException {
        Optional<SecretInput> guard = guard();
        try {
            return Optional.ofNullable(console.readPassword("%s", prompt));
        } finally {
            if (guard.isPresent()) {
                guard.get().close();
            }
        }
    }

    /**
     * Empty in a container without stty, which has no shell to suspend to either. The console hides the input itself.
     */
    private static Optional<SecretInput> guard() {
        try {
            return Optional.of(SecretInput.on(ProcessBuilder.Redirect.INHERIT));
        } catch (IOException withoutStty) {
            return Optional.empty();
        }
    }

    /** The console is locked while it reads, but it is standard output. */
    @Override
    public void endLine() {
        System.out.println();
    }

    @Override
    public boolean isStandardInput() {
        return true;
    }
}
