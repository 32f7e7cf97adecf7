package io.timecoin.node.sync;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.sync.BlockBuffer.Fetched;
import io.timecoin.node.sync.SyncEffect.Arm;
import io.timecoin.node.sync.SyncEffect.Disconnect;
import io.timecoin.node.sync.SyncEffect.RequestBlocks;
import io.timecoin.node.sync.SyncEffect.RequestStatus;
import io.timecoin.node.sync.SyncTimer.BackfillExpired;
import io.timecoin.node.sync.SyncTimer.BlocksArrived;
import io.timecoin.node.sync.SyncTimer.InitialQueryExpired;
import io.timecoin.node.sync.SyncTimer.RequestExpired;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Determines which blocks the node is missing and downloads them (consensus.md, Blocks: sync comes first).
 *
 * <p>At startup it queries every peer's height until a quorum of voters (including itself) has responded, for at most
 * {@link SyncSettings#askAtMost}. Only a height proved by a certificate counts. Missing blocks are requested in ranges,
 * from several peers in parallel with one request each, then verified and appended in order. A peer that times out or
 * sends an invalid block loses its proven height, and its range is reassigned. An invalid block is certainly the peer's
 * fault, so the peer is also disconnected.
 *
 * <p>After a timeout the node is still behind, and the peer counts towards the quorum only once it has responded again:
 * a voter that lost its disk would otherwise mistake a stalled sync for the end of the chain.
 *
 * <p>A voter that has heard from a quorum takes its target height from voters only. Otherwise anybody could stop it
 * from voting by replaying a certificate from a branch that a rewind has dropped.
 *
 * <p>If a slow peer stalls the download, the same blocks are requested from another. Slow or faulty peers get the
 * lowest priority, even after they reconnect.
 *
 * <p>The voter set changes, so this node may know none of the signers of a peer's head. While no peer has proved a
 * greater height, it downloads one range at a time on such an unverified claim. Those blocks carry their own
 * certificates and introduce the later voters. A claim is never a target, so a false one cannot stop a node from
 * voting.
 *
 * <p>A trusted checkpoint is a target even before any peer has proved a height. Once the node is at the head, {@link
 * Backfill} downloads the missing older blocks.
 *
 * <p>Every state change ends in {@link #advance}, which takes whatever steps are possible next.
 */
public final class BlockSync {
    private final SyncSettings settings;
    private int quorum;
    private boolean ownMember;
    private final Function<CertifiedBlock, Optional<String>> appender;
    private final Backfill backfill;
    private final SyncPeers peers = new SyncPeers();
    private final BlockBuffer fetched = new BlockBuffer();
    private long head;
    private long proven;
    private long committed;
    private long answers;
    private boolean asking = true;

    /**
     * Creates a sync that starts from the stored chain.
     *
     * @param head height of the highest committed block
     * @param quorum number of voters that must respond to end the initial query, including this node if it is one
     * @param appender verifies a block and its certificate and commits it as the new head; returns the reason for a
     *     rejection
     */
    public BlockSync(
            SyncSettings settings,
            long head,
            int quorum,
            boolean ownMember,
            Function<CertifiedBlock, Optional<String>> appender,
            Backfill backfill) {
        this.settings = settings;
        this.head = head;
        this.quorum = quorum;
        this.ownMember = ownMember;
        this.appender = appender;
        this.backfill = backfill;
    }

    /** Starts the time-limited initial query of the peers' heights. */
    public List<SyncEffect> start() {
        List<SyncEffect> effects = new ArrayList<>();
        effects.add(new Arm(new InitialQueryExpired(), settings.askAtMost()));
        advance(effects);
        return effects;
    }

    /** Adds a peer that serves certified blocks, after its handshake. */
    public List<SyncEffect> peerReady(ConnectionId peer, NodeId node, boolean member) {
        peers.add(peer, node, member);
        backfill.peerReady(peer);
        return List.of(new RequestStatus(peer));
    }

    /**
     * Handles a change of the voter set.
     *
     * @param newQuorum number of voters that must have responded
     * @param isMember whether this node is now a voter
     */
    public void membersChanged(int newQuorum, boolean isMember, Set<NodeId> members) {
        quorum = newQuorum;
        ownMember = isMember;
        peers.membersChanged(members);
    }

    /** Removes a disconnected peer and reassigns its request. */
    public List<SyncEffect> peerGone(ConnectionId peer) {
        List<SyncEffect> effects = new ArrayList<>();
        if (peers.remove(peer)) {
            backfill.peerGone(peer);
            advance(effects);
        }
        return effects;
    }

    /** Records that the peer has pruned the blocks below this height, except genesis. */
    public void prunedBelow(ConnectionId peer, long lowest) {
        peers.update(peer, known -> known.with(known.chain().withLowest(lowest)));
    }

    /** Records that the peer sent a valid certificate for this height, or reported height 0. */
    public List<SyncEffect> proved(ConnectionId peer, long height) {
        return updatePeerChain(peer, chain -> chain.proved(height));
    }

    /** Records that the peer claims this height, with a certificate from voters that this node does not know. */
    public List<SyncEffect> claimed(ConnectionId peer, long height) {
        return updatePeerChain(peer, chain -> chain.withClaimed(height));
    }

    private List<SyncEffect> updatePeerChain(ConnectionId peer, UnaryOperator<PeerChain> news) {
        List<SyncEffect> effects = new ArrayList<>();
        if (peers.update(peer, known -> known.with(news.apply(known.chain())))) {
            advance(effects);
        }
        return effects;
    }

    /** Handles certified blocks from a peer, ignoring any that were not requested from it. */
    public List<SyncEffect> received(ConnectionId peer, List<CertifiedBlock> blocks) {
        List<SyncEffect> effects = new ArrayList<>();
        if (backfill.isAnswer(peer, blocks)) {
            backfill.received(blocks, effects);
            advance(effects);
            return effects;
        }
        if (!hasRequestInFlight(peer)) {
            return effects;
        }
        BlockRange range = peers.requestOf(peer).orElseThrow();
        List<CertifiedBlock> wanted =
                blocks.stream().filter(block -> range.contains(block.height())).toList();
        // A peer that has timed out may still answer that request.
        if (wanted.isEmpty() && !blocks.isEmpty() && peers.faultsOf(peer) > 0) {
            return effects;
        }
        // Blocks above a gap are buffered unverified, so an unproven peer must not create a gap.
        boolean isUnproven = range.start() > peers.provenHeight(peer);
        if (wanted.isEmpty() || (isUnproven && wanted.getFirst().height() != range.start())) {
            disconnect(
                    peer,
                    "sent none of the blocks " + range.start() + " to " + range.end(),
                    effects);
            advance(effects);
        } else {
            buffer(peer, wanted, effects);
        }
        return effects;
    }

    /** Buffers the blocks and appends them in a separate step, so the next ones download during verification. */
    private void buffer(ConnectionId from, List<CertifiedBlock> blocks, List<SyncEffect> effects) {
        answers++;
        peers.update(from, SyncPeer::idle);
        fetched.add(from, blocks);
        requestMissing(effects);
        effects.add(new Arm(new BlocksArrived(), Duration.ZERO));
    }

    /** Handles a block that consensus committed. */
    public List<SyncEffect> committed(long height) {
        List<SyncEffect> effects = new ArrayList<>();
        if (height > head) {
            head = height;
            advance(effects);
        }
        return effects;
    }

    /** Handles a timer that this class scheduled. */
    public List<SyncEffect> timerFired(SyncTimer timer) {
        List<SyncEffect> effects = new ArrayList<>();
        switch (timer) {
            case InitialQueryExpired() -> asking = false;
            case BlocksArrived() -> {}
            case BackfillExpired(ConnectionId peer, long end) -> backfill.expired(peer, end);
            case RequestExpired(ConnectionId peer, long start) -> {
                if (peers.requestOf(peer).filter(range -> range.start() == start).isPresent()) {
                    peers.update(peer, SyncPeer::timedOut);
                    effects.add(new RequestStatus(peer));
                }
            }
        }
        advance(effects);
        return effects;
    }

    /** Requests every peer's chain height. */
    public List<SyncEffect> requestAllStatuses() {
        return peers.ids(_ -> true).stream().<SyncEffect>map(RequestStatus::new).toList();
    }

    /** Whether a request for blocks above the head is in flight to this peer. */
    public boolean hasRequestInFlight(ConnectionId peer) {
        return peers.requestOf(peer).isPresent();
    }

    /** Whether the initial query of the peers' heights is still running. */
    public boolean isQueryingHeights() {
        return asking;
    }

    /** Whether a quorum of voters, including this node if it is one, has reported its height. */
    public boolean hasQuorumResponded() {
        return peers.answeredMembers() + (ownMember ? 1 : 0) >= quorum;
    }

    /** Whether any peer has reported its height. */
    public boolean hasAnyPeerResponded() {
        return peers.chains().anyMatch(PeerChain::answered);
    }

    /** Returns the target height: the highest of the local head, proven peer heights and the trusted checkpoint. */
    public long target() {
        return Math.max(Math.max(head, proven), Math.max(committed, trustedHeight()));
    }

    /** Whether the node has caught up, except for a block that the others may just have decided. */
    public boolean hasCaughtUp() {
        return !asking
                && head >= Math.max(committed, trustedHeight())
                && head >= target() - 1
                && (!settings.mirror() || peers.haveMostAnswered());
    }

    private long trustedHeight() {
        return settings.trusted().map(Checkpoint::height).orElse(0L);
    }

    /** Returns the number of old blocks still to download. */
    public long backfillRemaining() {
        return backfill.remaining(head);
    }

    /** Whether this node's head is below a proven peer height or the trusted checkpoint. */
    public boolean isBehind() {
        return head < target();
    }

    /**
     * If peers are ahead but all of them have pruned the next block, returns the lowest height that any still has. The
     * node then cannot sync without data from another source.
     */
    public OptionalLong lowestHeightIfPruned() {
        List<PeerChain> ahead = peers.chains().filter(chain -> chain.proven() > head).toList();
        return ahead.stream().anyMatch(chain -> chain.has(head + 1))
                ? OptionalLong.empty()
                : ahead.stream().mapToLong(PeerChain::lowest).min();
    }

    private void advance(List<SyncEffect> effects) {
        appendInOrder(effects);
        List<PeerChain> targets =
                (ownMember && hasQuorumResponded() ? peers.chainsOfMembers() : peers.chains())
                        .toList();
        proven = targets.stream().mapToLong(PeerChain::proven).max().orElse(0);
        committed = targets.stream().mapToLong(PeerChain::committed).max().orElse(0);
        requestMissing(effects);
        followClaim(effects);
        if (asking && !isBehind() && hasQuorumResponded()) {
            asking = false;
        }
        if (!asking && !isBehind()) {
            backfill.advance(head, effects);
        }
    }

    private void appendInOrder(List<SyncEffect> effects) {
        for (Optional<Fetched> next = fetched.take(head + 1);
                next.isPresent();
                next = fetched.take(head + 1)) {
            Optional<String> refusal = appender.apply(next.get().block());
            if (refusal.isPresent()) {
                fetched.clear();
                disconnect(next.get().from(), refusal.get(), effects);
                return;
            }
            head++;
        }
    }

    private void requestMissing(List<SyncEffect> effects) {
        long last =
                Math.min(
                        target(),
                        head
                                + (long) SyncSettings.REQUESTS_AHEAD
                                        * SyncSettings.BLOCKS_PER_REQUEST);
        long next = nextMissing(head + 1);
        while (next <= last && (next == head + 1 || fetched.hasRoomFor(peers.openRequests() + 1))) {
            BlockRange range = new BlockRange(next, Math.min(last, endOfGap(next)));
            Optional<ConnectionId> peer = idlePeerWith(range);
            if (peer.isEmpty()) {
                return;
            }
            request(peer.get(), range, effects);
            next = nextMissing(range.end() + 1);
        }
        bypassStallingPeer(effects);
    }

    /** Downloads on an unverified claim, and queries the height again, which may be provable by now. */
    private void followClaim(List<SyncEffect> effects) {
        long next = head + 1;
        if (proven >= next || !peers.ids(peer -> peer.isInFlight(next)).isEmpty()) {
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

    /** Demotes a peer that stalls the download, and requests its range from another peer as well. */
    private void bypassStallingPeer(List<SyncEffect> effects) {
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
        return fetched.contains(height) || peers.isRequested(height);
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
