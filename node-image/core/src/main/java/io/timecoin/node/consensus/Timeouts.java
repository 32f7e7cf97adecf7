package io.timecoin.node.consensus;

import java.time.Duration;

/**
 * The timeouts of each step in round 0 (consensus.md, Blocks). Each further round doubles them up to the ceiling, and
 * then adds an eighth of the ceiling: liveness requires that some round outlasts any delay.
 *
 * @param resend how often this node's messages are offered to peers again; each connection applies its own backoff
 */
public record Timeouts(Duration propose, Duration prevote, Duration precommit, Duration ceiling, Duration resend) {
    /** The defaults of consensus.md, Blocks. */
    public static final Timeouts DEFAULT =
            new Timeouts(
                    Duration.ofMillis(600),
                    Duration.ofMillis(300),
                    Duration.ofMillis(300),
                    Duration.ofSeconds(8),
                    Duration.ofMillis(500));

    /** Each round beyond the ceiling adds the ceiling divided by this. */
    private static final int LINEAR_DIVISOR = 8;

    /** A leader has at least the block interval divided by this for its proposal in round 0. */
    private static final int PROPOSE_DIVISOR = 20;

    /**
     * What a leader has if blocks can come every five seconds. It is enough for a full block, and a silent leader's
     * successor still decides before the next block would be due.
     */
    private static final Duration EXTRA_BLOCK_PROPOSE = Duration.ofSeconds(2);

    /** Returns the duration of a timeout in a round. */
    public Duration of(ConsensusTimeout.Kind kind, int round) {
        return switch (kind) {
            case PROPOSE -> forRound(propose, round);
            case PREVOTE -> forRound(prevote, round);
            case PRECOMMIT -> forRound(precommit, round);
            case RESEND -> resend;
        };
    }

    private Duration forRound(Duration first, int round) {
        Duration doubled = first;
        int left = round;
        for (; left > 0 && doubled.compareTo(ceiling) < 0; left--) {
            doubled = doubled.multipliedBy(2);
        }
        return doubled.compareTo(ceiling) < 0
                ? doubled
                : ceiling.plus(ceiling.dividedBy(LINEAR_DIVISOR).multipliedBy(left));
    }

    /** Adapts these timeouts to a chain with extra blocks, whatever its block interval. */
    public Timeouts withExtraBlocks() {
        return proposingAtLeast(EXTRA_BLOCK_PROPOSE);
    }

    /**
     * Adapts these timeouts to a block interval. The leader gets a twentieth of the interval for its proposal, up to
     * the ceiling: a full block takes seconds to build, store and send, and a long interval leaves time for that.
     */
    public Timeouts atInterval(Duration interval) {
        return proposingAtLeast(interval.dividedBy(PROPOSE_DIVISOR));
    }

    private Timeouts proposingAtLeast(Duration share) {

        return share.compareTo(propose) > 0 ? new Timeouts(share, prevote, precommit, ceiling, resend) : this;
    }
}
