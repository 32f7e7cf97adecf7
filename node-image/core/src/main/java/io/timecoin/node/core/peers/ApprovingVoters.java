package io.timecoin.node.core.peers;

import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.core.state.VoterActivity;
import io.timecoin.node.crypto.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/**
 * Tells which voters count towards the quorum, as far as this node can see (consensus.md, Voters that count). A voter
 * counts while it can sign blocks and judge a closing block. Only such a voter claims or approves, so one vote in the
 * current set shows it, provided that the voter has not restarted since.
 *
 * @param ownCounts whether this node itself does
 */
public record ApprovingVoters(
        PublicKey own, LocalChain chain, PresenceTracker presence, VoterActivity activity, BooleanSupplier ownCounts) {
    /** A voter sends its probe with each heartbeat, but relays may deliver the two in either order. */
    private static final Duration RELAY_JITTER = Duration.ofSeconds(5);

    /** Whether this voter of the current set counts. */
    public boolean counts(PublicKey voter, Instant now) {
        if (voter.equals(own)) {
            return ownCounts.getAsBoolean();
        }
        return presence.isLive(voter, activity.lastSignedHeight(voter), now)
                && activity.hasApproved(voter, chain.membership().number(), lastPossibleRestart(voter));
    }

    /** Returns how many voters count. */
    public long count(Instant now) {
        return chain.members().keys().stream().filter(voter -> counts(voter, now)).count();
    }

    /** A restart ends the voter's connection. Without one, any heartbeat may be the first of a new process. */
    private Instant lastPossibleRestart(PublicKey voter) {
        return presence.connectedSince(voter)
                .or(() -> activity.lastHeartbeat(voter).map(at -> at.minus(RELAY_JITTER)))
                .orElse(Instant.MIN);
    }
}
