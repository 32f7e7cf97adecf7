package io.timecoin.node.consensus;

import java.time.Duration;

/**
 * How long a node waits in each step of round 0 (consensus.md, Blocks). Each further round doubles it, up to the
 * ceiling, and adds an eighth of the ceiling from there on: liveness needs some round to outlast any delay.
 *
 * @param resend how often own messages are offered to peers again; each connection backs off from it
 */
public record Timeouts(
        Duration propose, Duration prevote, Duration precommit, Duration ceiling, Duration resend) {
    /** The settings of consensus.md, Blocks. */
    public static final Timeouts STANDARD =
            new Timeouts(
                    Duration.ofMillis(600),
                    Duration.ofMillis(300),
                    Duration.ofMillis(300),
                    Duration.ofSeconds(8),
                    Duration.ofMillis(500));

    /** Part of the ceiling that each round beyond it adds. */
    private static final int LINEAR_PART = 8;

    /** Part of the block interval that a leader has for its proposal in round 0, at least. */
    private static final int PROPOSE_PART = 20;

    /** How long the timeout of a kind takes in a round. */
    public Duration of(ConsensusTimeout.Kind kind, int round) {
        return switch (kind) {
            case PROPOSE -> grown(propose, round);
            case PREVOTE -> grown(prevote, round);
            case PRECOMMIT -> grown(precommit, round);
            case RESEND -> resend;
        };
    }

    private Duration grown(Duration first, int round) {
        Duration doubled = first;
        int left = round;
        for (; left > 0 && doubled.compareTo(ceiling) < 0; left--) {
            doubled = doubled.multipliedBy(2);
        }
        return doubled.compareTo(ceiling) < 0
                ? doubled
                : ceiling.plus(ceiling.dividedBy(LINEAR_PART).multipliedBy(left));
    }

    /**
     * These timeouts on a chain with this block interval. The leader gets a twentieth of it for its proposal, up to the
     * ceiling: a full block takes seconds to build, store and send, and a long interval has the time.
     */
    public Timeouts atInterval(Duration interval) {
        Duration share = interval.dividedBy(PROPOSE_PART);
        return share.compareTo(propose) > 0
                ? new Timeouts(share, prevote, precommit, ceiling, resend)
                : this;
    }
}
