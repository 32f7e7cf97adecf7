package io.timecoin.node.shutdown;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.step.Cooldown;
import io.timecoin.node.wire.StopMessage.StopAnswer;
import java.time.Instant;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;

/** Tallies the answers to one shutdown request of this node. */
final class ShutdownRequest {
    /** The result of the answers so far. */
    enum Outcome {
        GRANTED,
        OPEN,
        REFUSED
    }

    private final long number;
    private final int needed;
    private final MemberSet members;
    private final Instant sentAt;
    private final SortedSet<PublicKey> open;
    private final SortedSet<PublicKey> staying = new TreeSet<>();
    private final SortedSet<PublicKey> gone = new TreeSet<>();
    private int agreed;
    private boolean isExpired;

    /**
     * Creates the tally of a request that was just sent.
     *
     * @param needed how many voters must stay up
     * @param ownYes whether this node has granted its own request
     */
    ShutdownRequest(long number, int needed, PeerView peerView, boolean ownYes, Instant sentAt) {
        this.sentAt = sentAt;
        this.number = number;
        this.needed = needed;
        this.members = peerView.members();
        this.open = new TreeSet<>(peerView.asked());
        this.agreed = ownYes ? 1 : 0;
    }

    long number() {
        return number;
    }

    void answered(PublicKey member, StopAnswer answer) {
        if (answer.number() == number && open.remove(member)) {
            agreed += answer.agrees() ? 1 : 0;
            if (answer.stays()) {
                staying.add(member);
            }
            addGone(answer.gone());
        }
    }

    /** Stops counting on these masternodes, whether they have answered or not. */
    void addGone(Collection<PublicKey> members) {
        gone.addAll(members);
        open.removeAll(members);
        staying.removeAll(gone);
    }

    /**
     * A stalled node handles its queued answers before the timer that ends the request, so the age is checked here.
     * Answers about another voter set are void too.
     */
    Outcome outcome(Instant now, MemberSet current) {
        if (!Cooldown.isRunning(sentAt, ShutdownCoordinator.REQUEST_TIMEOUT, now) || !members.equals(current)) {
            expire();
        }
        if (isExpired) {
            return Outcome.REFUSED;
        }
        if (staying.size() >= needed && isMajority(agreed)) {
            return Outcome.GRANTED;
        }
        boolean canStill = staying.size() + open.size() >= needed && isMajority(agreed + open.size());
        return canStill ? Outcome.OPEN : Outcome.REFUSED;
    }

    private boolean isMajority(int yes) {
        return 2 * yes > members.size();
    }

    /** Treats the masternodes that have not answered as down. */
    void expire() {
        open.clear();
        isExpired = true;
    }

    boolean isExpired() {
        return isExpired;
    }

    /** Returns how many more voters must be up for this one to stop. Those yet to answer are assumed to be up. */
    int lacking() {
        return Math.max(0, needed - staying.size() - open.size());
    }
}
