package io.timecoin.timenet.command.option;

/** What several commands say after Ctrl-C. */
public final class Interrupts {
    /** The first notice of each command that changes something. */
    public static final String UNCHANGED = "nothing was changed";

    private Interrupts() {}
}
