package io.timecoin.node.sync;

import io.timecoin.node.crypto.NodeId;
import java.util.Optional;

/**
 * The sync state of one peer that serves blocks.
 *
 * @param faults number of unanswered, invalid or slow responses; peers with fewer are preferred
 * @param mayAnswerLate whether this node has given up a request to it, on this connection or an earlier one
 * @param request the request in flight, if any
 */
record SyncPeer(
        NodeId node, boolean member, PeerChain chain, int faults, boolean mayAnswerLate, Optional<Request> request) {
    /**
     * A request for blocks.
     *
     * @param proven whether the peer had proved the first block when it was asked. Otherwise the range may reach far
     *     beyond the chain
     * @param askedAfter number of responses received from all peers before it was sent
     */
    record Request(BlockRange range, boolean proven, long askedAfter) {}

    static SyncPeer connected(NodeId node, boolean member) {
        return new SyncPeer(node, member, PeerChain.UNKNOWN, 0, false, Optional.empty());
    }

    SyncPeer reconnected(boolean isMember) {
        return new SyncPeer(node, isMember, PeerChain.UNKNOWN, faults, mayAnswerLate, Optional.empty());
    }

    SyncPeer with(PeerChain next) {
        return new SyncPeer(node, member, next, faults, mayAnswerLate, request);
    }

    SyncPeer inNextSet(boolean isMember) {
        return new SyncPeer(node, isMember, chain.inNextSet(), faults, mayAnswerLate, request);
    }

    SyncPeer withRequest(BlockRange range, long answersBefore) {
        Request sent = new Request(range, chain.has(range.start()), answersBefore);
        return new SyncPeer(node, member, chain, faults, mayAnswerLate, Optional.of(sent));
    }

    SyncPeer idle() {
        return new SyncPeer(node, member, chain, faults, mayAnswerLate, Optional.empty());
    }

    /** Gives up the request in flight, if any. */
    SyncPeer abandoned() {
        return new SyncPeer(node, member, chain, faults, mayAnswerLate || request.isPresent(), Optional.empty());
    }

    /** Lowers the peer's priority but keeps its request, which a slow peer may still answer. */
    SyncPeer demoted() {
        return new SyncPeer(node, member, chain, faults + 1, mayAnswerLate, request);
    }

    SyncPeer timedOut() {
        return abandoned().demoted().with(chain.afterTimeout());
    }

    /** Discards everything that the peer has reported, because it sent invalid data. */
    SyncPeer atFault() {
        return abandoned().demoted().with(PeerChain.UNKNOWN);
    }

    boolean isInFlight(long height) {
        return request.filter(sent -> sent.range().contains(height)).isPresent();
    }

    /**
     * Whether the node relies on this peer for the block. Requests on mere claims do not count, or any peer could delay
     * blocks.
     */
    boolean isAssigned(long height) {
        return isInFlight(height) && request.orElseThrow().proven();
    }
}
