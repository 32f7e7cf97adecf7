package io.timecoin.node.sync;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.peers.api.ConnectionId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Downloads the blocks below the node's lowest one, after it started from a copy of the chain without old blocks or its
 * retention was raised. Nothing depends on them, so they are requested from one peer at a time, newest first, while the
 * node follows the chain.
 *
 * <p>Each block is authenticated by the previous-block hash in the header above it. A peer that does not respond may
 * have pruned the blocks, so another is tried. A peer that sends a wrong block is disconnected.
 */
public final class Backfill {
    private final SyncSettings settings;
    private final Function<CertifiedBlock, Optional<String>> fault;

    /** Number of failed requests per peer. */
    private final NavigableMap<ConnectionId, Integer> peers = new TreeMap<>();

    private long lowest;
    private Hash below;
    private boolean finished;

    /** Blocks per request; reduced while blocks are too large for one response to hold them all. */
    private int size = SyncSettings.BLOCKS_PER_REQUEST;

    private Optional<Request> asked = Optional.empty();

    private record Request(ConnectionId peer, BlockRange range) {}

    /**
     * Creates a backfill that starts below the stored blocks.
     *
     * @param lowest the lowest height above genesis from which all blocks are stored; 1 if none is missing
     * @param below hash of the block below that height
     * @param fault validates a block and its certificate in isolation, and returns the error, if any
     */
    public Backfill(
            SyncSettings settings,
            long lowest,
            Hash below,
            Function<CertifiedBlock, Optional<String>> fault) {
        this.settings = settings;
        this.lowest = lowest;
        this.below = below;
        this.fault = fault;
    }

    void peerReady(ConnectionId peer) {
        peers.put(peer, 0);
    }

    void peerGone(ConnectionId peer) {
        peers.remove(peer);
        asked = asked.filter(request -> !request.peer().equals(peer));
    }

    /** Requests the next blocks, if any are missing and no request is in flight. */
    void advance(long head, List<SyncEffect> effects) {
        finished = finished || remaining(head) == 0;
        if (finished || asked.isPresent()) {
            return;
        }
        Optional<ConnectionId> peer =
                peers.entrySet().stream()
                        .min(Comparator.comparingInt(Map.Entry::getValue))
                        .map(Map.Entry::getKey);
        if (peer.isPresent()) {
            sendRequest(
                    peer.get(),
                    new BlockRange(Math.max(floor(head), lowest - size), lowest - 1),
                    effects);
        }
    }

    private void sendRequest(ConnectionId peer, BlockRange range, List<SyncEffect> effects) {
        asked = Optional.of(new Request(peer, range));
        effects.add(new SyncEffect.RequestBlocks(peer, range.start(), range.end()));
        effects.add(
                new SyncEffect.Arm(
                        new SyncTimer.BackfillExpired(peer, range.end()),
                        settings.requestTimeout(peers.getOrDefault(peer, 0))));
    }

    /** Whether any of these blocks was requested from the peer. */
    boolean isAnswer(ConnectionId peer, List<CertifiedBlock> blocks) {
        return asked.filter(request -> request.peer().equals(peer))
                .filter(request ->
                        blocks.stream().anyMatch(block -> request.range().contains(block.height())))
                .isPresent();
    }

    /** Handles the response to the request in flight. */
    void received(List<CertifiedBlock> blocks, List<SyncEffect> effects) {
        Request request = asked.orElseThrow();
        asked = Optional.empty();
        Map<Long, CertifiedBlock> byHeight =
                blocks.stream()
                        .collect(
                                Collectors.toMap(
                                        CertifiedBlock::height,
                                        Function.identity(),
                                        (first, second) -> first));
        fitSize(request.range(), byHeight);
        for (long height = request.range().end(); height >= request.range().start(); height--) {
            CertifiedBlock block = byHeight.get(height);
            if (block == null) {
                return;
            }
            Optional<String> refusal = validate(block);
            if (refusal.isPresent()) {
                effects.add(new SyncEffect.Disconnect(request.peer(), refusal.get()));
                peers.merge(request.peer(), 1, Integer::sum);
                return;
            }
            lowest = height;
            below = block.block().header().previousHash();
            effects.add(new SyncEffect.StoreBackfilled(block));
        }
    }

    /** Adapts the request size. Responses start at the low end, so a short one shows how many blocks fit. */
    private void fitSize(BlockRange range, Map<Long, CertifiedBlock> blocks) {
        size =
                blocks.containsKey(range.end())
                        ? Math.min(SyncSettings.BLOCKS_PER_REQUEST, 2 * size)
                        : Math.max(1, Math.min(size - 1, blocks.size()));
    }

    private Optional<String> validate(CertifiedBlock block) {
        return block.block().hash().equals(below)
                ? fault.apply(block)
                : Optional.of("block " + block.height() + " is not the parent of block " + lowest);
    }

    /** Handles a request timeout. */
    void expired(ConnectionId peer, long end) {
        if (asked.filter(request -> request.peer().equals(peer) && request.range().end() == end)
                .isPresent()) {
            asked = Optional.empty();
            peers.computeIfPresent(peer, (id, misses) -> misses + 1);
        }
    }

    /** Returns the number of old blocks still to download, given this head. */
    long remaining(long head) {
        return finished ? 0 : Math.max(0, lowest - floor(head));
    }

    private long floor(long head) {
        return Math.max(1, head - settings.keptBlocks() + 1);
    }
}
