package io.timecoin.node.rules;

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
    private static final Duration FIRST_PAUSE = Schedule.EXTRA_BLOCK_GAP.multipliedBy(ProposalBackoff.FIRST_BLOCKS);

    private final Backoff<PublicKey> leaders;

    /** The leader whose block began the pause of the current height. */
    private Optional<PublicKey> cause = Optional.empty();

    /** Creates a limit that distrusts a leader for {@code longest} at most. */
    public FailedClosings(Duration longest) {
        this.leaders = new Backoff<>(longest);
    }

    /** Whether this voter pauses for the leader's closing block. A further block of the same height costs nothing. */
    public boolean admit(PublicKey leader, Instant now) {
        cause = cause.or(() -> Optional.of(leader).filter(_ -> leaders.allows(leader, now)));
        return cause.isPresent();
    }

    /** Handles the decision of the height. */
    public void decided(boolean hasClosed, Instant now) {
        if (hasClosed) {
            leaders.clear();
        } else {
            cause.ifPresent(leader -> leaders.start(leader, FIRST_PAUSE, now));
        }
        cause = Optional.empty();
    }
}
