package io.timecoin.node.consensus;

/**
 * A consensus timer. Timers are never cancelled: a stale one finds another round or step and does nothing.
 *
 * @param round the round of the step that it ends; 0 for {@link Kind#RESEND}
 */
public record ConsensusTimeout(long height, int round, Kind kind) {
    /** The event that the node is waiting for. */
    public enum Kind {
        /** A proposal (line 21). */
        PROPOSE,
        /** Prevotes that agree (line 35). */
        PREVOTE,
        /** Precommits that agree (line 48). */
        PRECOMMIT,
        /** The next resend of this node's messages. */
        RESEND
    }
}
