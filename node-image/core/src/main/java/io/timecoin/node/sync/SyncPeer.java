package io.timecoin.node.sync;

import io.timecoin.node.crypto.NodeId;
import java.util.Optional;

/**
 * The sync state of one peer that serves blocks.
 *
 * @param faults number of unanswered, invalid or slow responses; peers with fewer are preferred
 * @param request the request in flight, if any
 * @param askedAfter number of responses received from all peers before this request was sent
 */
record SyncPeer(
        NodeId node,
        boolean member,
        PeerChain chain,
        int faults,
        Optional<BlockRange> request,
        long askedAfter) {
    static SyncPeer connected(NodeId node, boolean member, int faults) {
        return new SyncPeer(node, member, PeerChain.UNKNOWN, faults, Optional.empty(), 0);
    }

    SyncPeer with(PeerChain next) {
        return new SyncPeer(node, member, next, faults, request, askedAfter);
    }

    SyncPeer inNextSet(boolean isMember) {
        return new SyncPeer(node, isMember, chain.inNextSet(), faults, request, askedAfter);
    }

    SyncPeer withRequest(BlockRange range, long answersBefore) {
        return new SyncPeer(node, member, chain, faults, Optional.of(range), answersBefore);
    }

    SyncPeer idle() {
        return new SyncPeer(node, member, chain, faults, Optional.empty(), askedAfter);
    }

    /** Lowers the peer's priority but keeps its request, which a slow peer may still answer. */
    SyncPeer demoted() {
        return new SyncPeer(node, member, chain, faults + 1, request, askedAfter);
    }

    SyncPeer timedOut() {
        return idle().demoted().with(chain.afterTimeout());
    }

    /** Discards everything that the peer has reported, because it sent invalid data. */
    SyncPeer atFault() {
        return idle().demoted().with(PeerChain.UNKNOWN);
    }

    boolean isInFlight(long height) {
        return request.filter(range -> range.contains(height)).isPresent();
    }
}
