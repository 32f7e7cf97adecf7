package io.timecoin.node.stopping;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.wire.StopMessage.StopAnswer;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;

/** The answers to one question whether this node may stop. */
final class Question {
    /** What the answers so far come to. */
    enum Outcome {
        GRANTED,
        OPEN,
        REFUSED
    }

    private final long number;
    private final int needed;
    private final int voters;
    private final SortedSet<PublicKey> open;
    private final SortedSet<PublicKey> staying = new TreeSet<>();
    private final SortedSet<PublicKey> gone = new TreeSet<>();
    private int agreed;

    /**
     * A question that was just asked.
     *
     * @param needed how many must stay
     * @param ownYes whether this node's own yes is free for it
     */
    Question(long number, int needed, Surroundings around, boolean ownYes) {
        this.number = number;
        this.needed = needed;
        this.open = new TreeSet<>(around.asked());
        open.addAll(around.unaware());
        // An earlier release never asks, so it needs no yes and has none.
        this.voters = around.members().size() - around.unaware().size();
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

    /** Neither an answer that is still open nor one that has come counts on these any more. */
    void addGone(Collection<PublicKey> members) {
        gone.addAll(members);
        open.removeAll(members);
        staying.removeAll(gone);
    }

    Outcome outcome() {
        if (staying.size() >= needed && isMajority(agreed)) {
            return Outcome.GRANTED;
        }
        boolean canStill =
                staying.size() + open.size() >= needed && isMajority(agreed + open.size());
        return canStill ? Outcome.OPEN : Outcome.REFUSED;
    }

    private boolean isMajority(int yes) {
        return 2 * yes > voters;
    }

    /** Who has not answered yet is not there. */
    void end() {
        open.clear();
    }

    /** How many masternodes the chain lacks to spare this one; who has not answered yet may be there. */
    int lacking() {
        return Math.max(0, needed - staying.size() - open.size());
    }
}
