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
        List<CertifiedBlock> wanted =
                blocks.stream().filter(block -> range.contains(block.height())).toList();
        // A peer that has timed out may still answer that request.
        if (wanted.isEmpty() && !blocks.isEmpty() && peers.faultsOf(peer) > 0) {
            return false;
        }
        // Blocks above a gap are buffered unverified, so an unproven peer must not create a gap.
        boolean isUnproven = range.start() > peers.provenHeight(peer);
        if (wanted.isEmpty() || (isUnproven && wanted.getFirst().height() != range.start())) {
            disconnect(
                    peer,
                    "sent none of the blocks " + range.start() + " to " + range.end(),
                    effects);
            return false;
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

    void expired(RequestExpired timer, List<SyncEffect> effects) {
        if (peers.requestOf(timer.peer())
                .filter(range -> range.start() == timer.startHeight())
                .isPresent()) {
            peers.update(timer.peer(), SyncPeer::timedOut);
            effects.add(new RequestStatus(timer.peer()));
        }
    }

    /** Passes on buffered blocks for as long as the next height is there. The consumer returns why it rejects one. */
    void deliver(
            LongSupplier next,
            Function<CertifiedBlock, Optional<String>> consumer,
            List<SyncEffect> effects) {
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
        long last =
                Math.min(
                        target,
                        head
                                + (long) SyncSettings.REQUESTS_AHEAD
                                        * SyncSettings.BLOCKS_PER_REQUEST);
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
        bypassStallingPeer(head, effects);
    }

    /** Downloads on an unverified claim, and queries the height again, which may be provable by now. */
    void followClaim(long head, List<SyncEffect> effects) {
        long next = head + 1;
        if (!peers.ids(peer -> peer.isInFlight(next)).isEmpty()) {
            return;
        }
        Optional<ConnectionId> claimant = peers.idle(peer -> peer.chain().claims(next));
        if (claimant.isPresent()) {
            request(
                    claimant.get(),
                    new BlockRange(next, head + SyncSettings.BLOCKS_PER_REQUEST),
                    effects);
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
                    long lowest =
                            Math.max(
                                    missing.start(),
                                    peers.find(peer).orElseThrow().chain().lowest());
                    request(
                            peer,
                            new BlockRange(Math.max(lowest, top - blocksPerAnswer + 1), top),
                            effects);
                });
    }

    private boolean hasRoom() {
        return buffer.hasRoomFor(peers.openRequests() + 1);
    }

    /** Demotes a peer that stalls the download, and requests its range from another peer as well. */
    private void bypassStallingPeer(long head, List<SyncEffect> effects) {
        List<ConnectionId> asked = peers.ids(peer -> peer.isInFlight(head + 1));
        if (asked.size() != 1) {
            return;
        }
        SyncPeer slow = peers.find(asked.getFirst()).orElseThrow();
        BlockRange range = slow.request().orElseThrow();
        Optional<ConnectionId> faster = idlePeerWith(range);
        if (answers - slow.askedAfter() >= SyncSettings.STALLING_THRESHOLD && faster.isPresent()) {
            peers.update(asked.getFirst(), SyncPeer::demoted);
            request(faster.get(), range, effects);
        }
    }

    private void request(ConnectionId peer, BlockRange range, List<SyncEffect> effects) {
        peers.update(peer, known -> known.withRequest(range, answers));
        effects.add(new RequestBlocks(peer, range.start(), range.end()));
        effects.add(
                new Arm(
                        new RequestExpired(peer, range.start()),
                        settings.requestTimeout(peers.faultsOf(peer))));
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
        while (end - start + 1 < SyncSettings.BLOCKS_PER_REQUEST
                && !isBufferedOrInFlight(end + 1)) {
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
