package io.timecoin.node.app.command;

/** Defines the exit codes of {@code time-node}. */
public final class NodeExitCode {
    /** The command succeeded, or the node stopped on request. */
    public static final int STOPPED = 0;

    /** Any failure without a code of its own, such as a port in use. */
    public static final int FAILED = 1;

    /** The command line, the configuration, the genesis or the key is invalid. */
    public static final int BAD_CONFIGURATION = 2;

    /** The data on disk is unusable or cannot be written. */
    public static final int DATA_REFUSED = 3;

    private NodeExitCode() {}
}
