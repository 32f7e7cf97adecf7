package io.timecoin.node.backup;

/** The names in a directory into which the operator has downloaded a backup for {@code time-node restore}. */
public final class DownloadLayout {
    /**
     * Directory of a backup with a log. It has the full copy, if there is one, and {@link #LOG}. A release that knows
     * no log finds no backup there, and so never restores less than was asked for.
     */
    public static final String CONTINUOUS = "continuous";

    /** Directory in {@link #CONTINUOUS}, with one directory that has a {@link BranchName} and holds the entries. */
    public static final String LOG = "log";

    /** File with the genesis. */
    public static final String GENESIS = "genesis.json";

    /** File with the encrypted keys, if the backup has them. */
    public static final String KEYS = "keys.json.gz.age";

    /** File with the name of the full copy in the store; empty if there is none. */
    public static final String FOLDER = "folder";

    private DownloadLayout() {}
}
