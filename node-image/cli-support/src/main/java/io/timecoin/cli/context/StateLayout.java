package io.timecoin.cli.context;

/** The names in a local network's folder that {@code timenet} writes and {@link LocalNodes} reads. */
public final class StateLayout {
    public static final String MANIFEST = "network.yaml";
    public static final String GENESIS = "genesis.json";
    public static final String PORTS = "ports.json";

    /** Contains a folder for each node, to which the names below are relative. */
    public static final String NODES = "nodes";

    public static final String ASSIGNMENT = "assignment.json";
    public static final String PROCESS = "process.json";
    public static final String COOKIE = "data/rpc.cookie";

    private StateLayout() {}
}
