package io.timecoin.node.sync;

import io.timecoin.node.crypto.NodeId;
import java.util.Optional;

/**
 * The sync state of one peer that serves blocks.
 *
 * @param faults number of unanswered, invalid or slow responses; peers with fewer are preferred
 * @param request the request in flight, if any
 */
record SyncPeer(
        NodeId node, boolean member, PeerChain chain, int faults, Optional<Request> request) {
    /**
     * A request for blocks.
     *
     * @param proven whether the peer had proved the first block when it was asked. Otherwise the range may reach far beyond the chain
     * @param askedAfter number of responses received from all peers before it was sent
     */
    record Request(BlockRange range, boolean proven, long askedAfter) {}

    static SyncPeer connected(NodeId node, boolean member, int faults) {
        return new SyncPeer(node, member, PeerChain.UNKNOWN, faults, Optional.empty());
    }

    SyncPeer with(PeerChain next) {
        return new SyncPeer(node, member, next, faults, request);
    }

    SyncPeer inNextSet(boolean isMember) {
        return new SyncPeer(node, isMember, chain.inNextSet(), faults, request);
    }

    SyncPeer withRequest(BlockRange range, long answersBefore) {
        Request sent = new Request(range, chain.has(range.start()), answersBefore);
        return new SyncPeer(node, member, chain, faults, Optional.of(sent));
    }

    SyncPeer idle() {
        return new SyncPeer(node, member, chain, faults, Optional.empty());
    }

    /** Lowers the peer's priority but keeps its request, which a slow peer may still answer. */
    SyncPeer demoted() {
        return new SyncPeer(node, member, chain, faults + 1, request);
    }

    SyncPeer timedOut() {
        return idle().demoted().with(chain.afterTimeout());
    }

    /** Discards everything that the peer has reported, because it sent invalid data. */
    SyncPeer atFault() {
        return idle().demoted().with(PeerChain.UNKNOWN);
    }

    boolean isInFlight(long height) {
        return request.filter(sent -> sent.range().contains(height)).isPresent();
    }

    /** Whether the node relies on this peer for the block. Requests on mere claims do not count, or any peer could delay blocks. */
    boolean isAssigned(long height) {
        return isInFlight(height) && request.orElseThrow().proven();
    }
}
