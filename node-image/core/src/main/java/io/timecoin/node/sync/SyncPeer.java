package io.timecoin.node.sync;

import io.timecoin.node.crypto.NodeId;
import java.util.Optional;

/**
 * What is known of one peer that serves blocks.
 *
 * @param faults requests that it left unanswered, answered wrongly or too slowly; peers with fewer are asked first
 * @param request the one request that it has not answered yet
 * @param askedAfter answers of all peers before this request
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

    SyncPeer asked(BlockRange range, long answersBefore) {
        return new SyncPeer(node, member, chain, faults, Optional.of(range), answersBefore);
    }

    SyncPeer idle() {
        return new SyncPeer(node, member, chain, faults, Optional.empty(), askedAfter);
    }

    /** A slow peer may still answer, and is asked after the others from now on. */
    SyncPeer demoted() {
        return new SyncPeer(node, member, chain, faults + 1, request, askedAfter);
    }

    SyncPeer timedOut() {
        return idle().demoted().with(chain.afterTimeout());
    }

    /** It sent something wrong, so nothing that it has said counts. */
    SyncPeer atFault() {
        return idle().demoted().with(PeerChain.UNKNOWN);
    }

    boolean isAsked(long height) {
        return request.filter(range -> range.contains(height)).isPresent();
    }
}
