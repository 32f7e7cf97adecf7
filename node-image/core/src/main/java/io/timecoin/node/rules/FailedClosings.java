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

    /** A motion that fails says nothing about the leader's others, and a voter supports only a few. */
    private record Attempt(PublicKey leader, BlockTerms terms) {}

    private final Backoff<Attempt> attempts;

    /** The block that began the pause of the current height. */
    private Optional<Attempt> cause = Optional.empty();

    /** Creates a limit that distrusts a leader for {@code longest} at most. */
    public FailedClosings(Duration longest) {
        this.attempts = new Backoff<>(longest);
    }

    /** Whether this voter pauses for the leader's closing block. A further block of the same height costs nothing. */
    public boolean admit(PublicKey leader, BlockTerms terms, Instant now) {
        cause =
                cause.or(
                        () -> Optional.of(new Attempt(leader, terms)).filter(attempt -> attempts.allows(attempt, now)));
        return cause.isPresent();
    }

    /** Handles the decision of the height. */
    public void decided(boolean hasClosed, Instant now) {
        if (hasClosed) {
            attempts.clear();
        } else {
            cause.ifPresent(attempt -> attempts.start(attempt, FIRST_PAUSE, now));
        }
        cause = Optional.empty();
    }
}
