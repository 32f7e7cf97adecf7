package io.timecoin.node.rules;

import io.timecoin.node.chain.BlockTerms;
import io.timecoin.node.chain.Schedule;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.step.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Limits how often one leader can make this voter pause payments in vain (finality.md, Payments during a closing). With
 * extra blocks, a faulty leader could otherwise do that on each of its turns, several times a minute.
 */
public final class FailedClosings {
    /** Half of what an honest leader waits before it tries again. */
    private static final Duration FIRST_PAUSE =
            Schedule.EXTRA_BLOCK_GAP.multipliedBy(ProposalBackoff.FIRST_BLOCKS).dividedBy(2);

    /**
     * A leader's pauses for all motions together are this much shorter. They stop one that takes turns among several
     * motions, and hardly delay an honest one whose other motion lacks a quorum.
     */
    private static final int LEADER_DIVISOR = 8;

    private record Attempt(PublicKey leader, BlockTerms terms) {}

    private final Backoff<Attempt> attempts;
    private final Backoff<PublicKey> leaders;

    /** The block that began the pause of the current height. */
    private Optional<Attempt> cause = Optional.empty();

    /** Creates a limit that distrusts a leader for {@code longest} at most. */
    public FailedClosings(Duration longest) {
        this.attempts = new Backoff<>(longest);
        this.leaders = new Backoff<>(longest.dividedBy(LEADER_DIVISOR));
    }

    /** Whether this voter pauses for the leader's closing block. A further block of the same height costs nothing. */
    public boolean admit(PublicKey leader, BlockTerms terms, Instant now) {
        cause =
                cause.or(() ->
                        Optional.of(new Attempt(leader, terms))
                                .filter(attempt -> attempts.allows(attempt, now) && leaders.allows(leader, now)));
        return cause.isPresent();
    }

    /** Handles the decision of the height. */
    public void decided(boolean hasClosed, Instant now) {
        if (hasClosed) {
            attempts.clear();
            leaders.clear();
        } else {
            cause.ifPresent(attempt -> {
                attempts.start(attempt, FIRST_PAUSE, now);
                leaders.start(attempt.leader(), FIRST_PAUSE.dividedBy(LEADER_DIVISOR), now);
            });
        }
        cause = Optional.empty();
    }
}
