package io.timecoin.node.finality.mempool;

import io.timecoin.node.certificate.finality.Approval;
import io.timecoin.node.certificate.finality.ApprovalBatch;
import io.timecoin.node.crypto.PublicKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The claims or the approvals of one payment, one of each voter. It keeps them without their batches, which may be
 * hundreds of times as large. Every pending payment has two tallies, so an empty one takes no further memory.
 */
final class Tally {
    /** Sorted by voter, as certificates are. */
    private List<Approval> votes = List.of();

    /** Adds a vote, unless its voter has one here. */
    void add(ApprovalBatch.Entry vote) {
        PublicKey voter = vote.batch().voter();
        int place = placeOf(voter);
        if (!isAt(place, voter)) {
            if (votes.isEmpty()) {
                votes = new ArrayList<>();
            }
            votes.add(place, vote.approval());
        }
    }

    boolean has(PublicKey voter) {
        return isAt(placeOf(voter), voter);
    }

    Optional<Approval> of(PublicKey voter) {
        int place = placeOf(voter);
        return isAt(place, voter) ? Optional.of(votes.get(place)) : Optional.empty();
    }

    void remove(PublicKey voter) {
        int place = placeOf(voter);
        if (isAt(place, voter)) {
            votes.remove(place);
        }
    }

    int size() {
        return votes.size();
    }

    /** Returns the votes of this many voters, who must have voted. */
    List<Approval> first(int count) {
        return List.copyOf(votes.subList(0, count));
    }

    void clear() {
        votes = List.of();
    }

    /** Returns the index that the voter's vote has, or would get. */
    private int placeOf(PublicKey voter) {
        int low = 0;
        int high = votes.size();
        while (low < high) {
            int middle = (low + high) / 2;
            if (votes.get(middle).voter().compareTo(voter) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private boolean isAt(int place, PublicKey voter) {
        return place < votes.size() && votes.get(place).voter().equals(voter);
    }
}
