package io.timecoin.operator.rollout.gates;

/**
 * Names the gates. Causes are ordered before effects, because users see the first gate that fails: without handshakes,
 * for example, no node can sync.
 */
public enum GateName {
    /** The masternodes run the target revision. */
    VERSION("version", false),
    /** Handshakes with the peers complete. */
    HANDSHAKES("handshakes", false),
    /** The masternodes are ready and synced. */
    READY("ready", false),
    /** Connections stay up, and no ping times out. */
    STABILITY("stability", true),
    /** All masternodes count the same number of active masternodes. */
    MEMBERSHIP("membership", false),
    /** The chain advances, and the upgraded masternodes sign its blocks. */
    BLOCKS("blocks", true),
    /** The upgraded masternodes approve payments. */
    PAYMENTS("payments", true),

    /** The upgraded masternodes still serve their clients. */
    CLIENTS("clients", true),
    /** The masternodes have not forked. */
    AGREEMENT("agreement", false);

    private final String text;
    private final boolean lasting;

    GateName(String text, boolean lasting) {
        this.text = text;
        this.lasting = lasting;
    }

    /** Returns the name used in messages and in the status. */
    public String text() {
        return text;
    }

    /**
     * Whether the gate measures over its own period, or needs only one good answer. Such a gate must pass only at the
     * last sample, and the others at each consecutive sample, so that the samples and the period overlap.
     */
    public boolean measuresPeriod() {
        return lasting;
    }
}
