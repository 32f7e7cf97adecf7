package io.timecoin.node.settings;

/**
 * The file by which a platform tells its nodes that their chain has blocks, or may have. A voter without any then signs
 * nothing, because it would begin a second history (consensus.md, One history). The file is beside the peer list, so no
 * setting names it, and older nodes ignore it.
 */
public final class HistoryMarker {
    public static final String FILE = "has-history";

    /** The content, for people who find the file. Nodes check only that it exists. */
    public static final String TEXT =
            "This chain has begun. A voter without blocks waits for a peer or a restore to supply them.\n";

    private HistoryMarker() {}
}
