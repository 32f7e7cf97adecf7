package io.timecoin.cli;

import java.util.List;
import java.util.function.Supplier;

/** Aborts a command with an exit code. Only the message is printed, so it must say what is wrong and what to do. */
public final class CommandException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ExitCode exitCode;
    private final transient List<String> reasons;

    public CommandException(ExitCode exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
        this.reasons = List.of(message);
    }

    public CommandException(ExitCode exitCode, String message, Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
        this.reasons = List.of(message);
    }

    private CommandException(ExitCode exitCode, String what, List<String> reasons) {
        super(what + String.join("\n  ", reasons));
        this.exitCode = exitCode;
        this.reasons = List.copyOf(reasons);
    }

    /**
     * Rejects input for each of these reasons.
     *
     * @param source names the rejected input
     */
    public static CommandException refused(String source, List<String> reasons) {
        return new CommandException(
                ExitCode.BAD_INPUT, source + " is refused; nothing was started or changed:\n  ", reasons);
    }

    /** Reports invalid input. */
    public static CommandException badInput(String message) {
        return new CommandException(ExitCode.BAD_INPUT, message);
    }

    /** Reports invalid input unless the condition holds. */
    public static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw badInput(otherwise);
        }
    }

    /**
     * Runs a step that validates the user's input, and reports its {@link IllegalArgumentException} as invalid input.
     *
     * @param prefix precedes that exception's message
     */
    public static <T> T validate(String prefix, Supplier<T> step) {
        try {
            return step.get();
        } catch (IllegalArgumentException e) {
            throw badInput(prefix + e.getMessage());
        }
    }

    /** Like {@link #validate(String, Supplier)}, for a message that needs no prefix. */
    public static <T> T validate(Supplier<T> step) {
        return validate("", step);
    }

    /** Reports that the target does not exist or is not running. */
    public static CommandException notFound(String message) {
        return new CommandException(ExitCode.NOT_FOUND, message);
    }

    /** Reports that the operation was attempted and failed. */
    public static CommandException failed(String message) {
        return new CommandException(ExitCode.FAILED, message);
    }

    /** Returns the individual problems. */
    public List<String> reasons() {
        return reasons;
    }

    public ExitCode exitCode() {
        return exitCode;
    }
}
