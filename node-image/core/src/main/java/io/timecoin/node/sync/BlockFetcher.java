package io.timecoin.node.sync;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.sync.BlockBuffer.Fetched;
import io.timecoin.node.sync.SyncEffect.Arm;
import io.timecoin.node.sync.SyncEffect.Disconnect;
import io.timecoin.node.sync.SyncEffect.RequestBlocks;
import io.timecoin.node.sync.SyncEffect.RequestStatus;
import io.timecoin.node.sync.SyncTimer.RequestExpired;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Downloads blocks for sync and backfill, within the byte budget of one {@link BlockBuffer}.
 *
 * <p>Blocks are requested in ranges, from several peers in parallel with one request each. A peer that times out or
 * sends an invalid block loses its proven height, and its range is reassigned. An invalid block is certainly the peer's
 * fault, so the peer is also disconnected. Slow or faulty peers get the lowest priority, even after they reconnect.
 *
 * <p>An answer must begin with the first block of its range and have no gap, as that of a pruned peer does too. It may
 * end early, but the peer then loses its turn, or it could hold up the download with one block per timeout.
 */
final class BlockFetcher {
    private final SyncSettings settings;
    private final SyncPeers peers;
    private final BlockBuffer buffer = new BlockBuffer();
    private long answers;

    /** How many blocks fit in a response, which starts at the low end of its range. Backfill needs the high end. */
    private int blocksPerAnswer = SyncSettings.BLOCKS_PER_REQUEST;

    BlockFetcher(SyncSettings settings, SyncPeers peers) {
        this.settings = settings;
        this.peers = peers;
    }

    /** Buffers the blocks that were requested from this peer, and returns whether there were any. */
    boolean received(ConnectionId peer, List<CertifiedBlock> blocks, List<SyncEffect> effects) {
        if (peers.requestOf(peer).isEmpty()) {
            return false;
        }
        BlockRange range = peers.requestOf(peer).orElseThrow();
        List<CertifiedBlock> wanted = blocks.stream().filter(block -> range.contains(block.height())).toList();
        if (!range.beginsWith(wanted)) {
            // It may be answering a request that timed out, or one on a retired duplicate
            // connection.
            // The request stays open, so a faulty peer gains no more than by silence.
            if (blocks.isEmpty() || !peers.mayAnswerLate(peer)) {
                disconnect(peer, faultOfAnswer(range, wanted), effects);
            }
            return false;
        }
        if (wanted.getLast().height() < range.end()) {
            peers.moveToBack(peer);
        }
        answers++;
        peers.update(peer, SyncPeer::idle);
        buffer.add(peer, wanted);
        blocksPerAnswer =
                buffer.contains(range.end())
                        ? Math.min(SyncSettings.BLOCKS_PER_REQUEST, 2 * blocksPerAnswer)
                        : Math.max(1, Math.min(blocksPerAnswer - 1, wanted.size()));
        return true;
    }

    private static String faultOfAnswer(BlockRange range, List<CertifiedBlock> wanted) {
        return "%s of the blocks %d to %d"
                .formatted(wanted.isEmpty() ? "sent none" : "skipped some", range.start(), range.end());
    }

    void expired(RequestExpired timer, List<SyncEffect> effects) {
        if (peers.requestOf(timer.peer()).filter(range -> range.start() == timer.startHeight()).isPresent()) {
            peers.update(timer.peer(), SyncPeer::timedOut);
            effects.add(new RequestStatus(timer.peer()));
        }
    }

    /** Passes on buffered blocks for as long as the next height is there. The consumer returns why it rejects one. */
    void deliver(LongSupplier next, Function<CertifiedBlock, Optional<String>> consumer, List<SyncEffect> effects) {
        while (buffer.contains(next.getAsLong())) {
            Fetched fetched = buffer.take(next.getAsLong());
            consumer.apply(fetched.block())
                    .ifPresent(refusal -> {
                        buffer.clear();
                        disconnect(fetched.from(), refusal, effects);
                    });
        }
    }

    /** Frees the blocks that consensus has committed meanwhile, and old ones that did not reach the stored chain. */
    void dropUpTo(long head) {
        buffer.dropUpTo(head);
    }

    /** Requests the blocks between the head and the target. The next block is exempt from the byte budget. */
    void requestNew(long head, long target, List<SyncEffect> effects) {
        long last = Math.min(target, head + (long) SyncSettings.REQUESTS_AHEAD * SyncSettings.BLOCKS_PER_REQUEST);
        long next = nextMissing(head + 1);
        while (next <= last && (next == head + 1 || hasRoom())) {
            BlockRange range = new BlockRange(next, Math.min(last, endOfGap(next)));
            Optional<ConnectionId> peer = idlePeerWith(range);
            if (peer.isEmpty()) {
                return;
            }
            request(peer.get(), range, effects);
            next = nextMissing(range.end() + 1);
        }
        bypassStallingPeer(head + 1, effects);
    }

    /** Downloads on an unverified claim, and queries the height again, which may be provable by now. */
    void followClaim(long head, List<SyncEffect> effects) {
        long next = head + 1;
        List<ConnectionId> asked = peers.ids(peer -> peer.isInFlight(next));
        Optional<ConnectionId> claimant =
                peers.idle(peer -> peer.chain().claims(next)).filter(peer -> hasFewerFaults(peer, asked));
        if (claimant.isPresent()) {
            request(claimant.get(), new BlockRange(next, head + SyncSettings.BLOCKS_PER_REQUEST), effects);
            effects.add(new RequestStatus(claimant.get()));
        }
    }

    /** Requests the highest of these old blocks, from one peer at a time: nothing depends on them. */
    void requestOld(BlockRange missing, List<SyncEffect> effects) {
        long top = missing.end();
        if (peers.isRequested(top) || !hasRoom()) {
            return;
        }
        peers.idle(peer -> peer.chain().has(top))
                .ifPresent(peer -> {
                    long lowest = Math.max(missing.start(), peers.find(peer).orElseThrow().chain().lowest());
                    request(peer, new BlockRange(Math.max(lowest, top - blocksPerAnswer + 1), top), effects);
                });
    }

    private boolean hasRoom() {
        return buffer.hasRoomFor(peers.openRequests() + 1);
    }

    /** Requests the next blocks from another peer as well, if their peer stalls the download or has more faults. */
    private void bypassStallingPeer(long next, List<SyncEffect> effects) {
        List<ConnectionId> asked = peers.ids(peer -> peer.isAssigned(next));
        if (asked.isEmpty() || buffer.contains(next)) {
            return;
        }
        SyncPeer.Request open = peers.find(asked.getFirst()).flatMap(SyncPeer::request).orElseThrow();
        BlockRange rest = new BlockRange(next, open.range().end());
        Optional<ConnectionId> other = idlePeerWith(rest);
        if (other.isEmpty()) {
            return;
        }
        boolean stalls = asked.size() == 1 && answers - open.askedAfter() >= SyncSettings.STALLING_THRESHOLD;
        if (stalls) {
            peers.update(asked.getFirst(), SyncPeer::demoted);
        }
        if (stalls || hasFewerFaults(other.get(), asked)) {
            request(other.get(), rest, effects);
        }
    }

    /** Faults lengthen a peer's timeout. The node does not wait that long while a better peer is idle. */
    private boolean hasFewerFaults(ConnectionId peer, List<ConnectionId> others) {
        return others.stream().allMatch(other -> peers.faultsOf(peer) < peers.faultsOf(other));
    }

    private void request(ConnectionId peer, BlockRange range, List<SyncEffect> effects) {
        peers.update(peer, known -> known.withRequest(range, answers));
        effects.add(new RequestBlocks(peer, range.start(), range.end()));
        effects.add(new Arm(new RequestExpired(peer, range.start()), settings.requestTimeout(peers.faultsOf(peer))));
    }

    private long nextMissing(long height) {
        long next = height;
        while (isBufferedOrInFlight(next)) {
            next++;
        }
        return next;
    }

    private long endOfGap(long start) {
        long end = start;
        while (end - start + 1 < SyncSettings.BLOCKS_PER_REQUEST && !isBufferedOrInFlight(end + 1)) {
            end++;
        }
        return end;
    }

    private boolean isBufferedOrInFlight(long height) {
        return buffer.contains(height) || peers.isRequested(height);
    }

    /** Picks an idle peer that has the first block of the range; peers respond with as many as they have. */
    private Optional<ConnectionId> idlePeerWith(BlockRange range) {
        return peers.idle(peer -> peer.chain().has(range.start()));
    }

    private void disconnect(ConnectionId peer, String reason, List<SyncEffect> effects) {
        peers.update(peer, SyncPeer::atFault);
        effects.add(new Disconnect(peer, reason));
    }
}
