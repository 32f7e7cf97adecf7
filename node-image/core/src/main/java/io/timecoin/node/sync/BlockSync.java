package io.timecoin.node.sync;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.ConnectionId;
import io.timecoin.node.sync.BlockBuffer.Fetched;
import io.timecoin.node.sync.SyncEffect.Arm;
import io.timecoin.node.sync.SyncEffect.AskBlocks;
import io.timecoin.node.sync.SyncEffect.AskStatus;
import io.timecoin.node.sync.SyncEffect.Blame;
import io.timecoin.node.sync.SyncTimer.AskedLongEnough;
import io.timecoin.node.sync.SyncTimer.BackfillExpired;
import io.timecoin.node.sync.SyncTimer.BlocksArrived;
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
 * Finds out which blocks the node lacks and fetches them (consensus.md, Blocks: sync comes first).
 *
 * <p>At start it asks every peer how far its chain goes, until a quorum of the members (oneself included) answered, and
 * for at most {@link SyncSettings#askAtMost}. Only a height that a peer has proved by a certificate counts. Missing
 * blocks are asked for in ranges, one request a peer, several peers side by side; what arrives is appended in order and
 * checked on the way. A peer that does not answer in time or sends a block that does not follow loses its proof, and
 * its range goes to another; the second is its fault beyond doubt and is blamed on it.
 *
 * <p>After a timeout the node is still behind, and the peer counts towards the quorum only once it has answered again: a
 * voter that lost its disk would otherwise take a stalled sync for the end of the chain.
 *
 * <p>A voter that has heard a quorum takes its target from voters only. Anybody can replay a certificate of a branch that a
 * rewind has dropped, and would otherwise keep it from voting.
 *
 * <p>A peer that holds up the others is not waited for: another is asked for the same blocks. Who was slow or at fault
 * is asked after all others, also when it comes back over another connection.
 *
 * <p>Voters change, so this node may know none of those who signed a peer's head. While no peer has proved more than it
 * has, it fetches one range at a time on such a claim. The blocks prove themselves and introduce the later voters; the
 * claim is never a target, so a false one keeps nobody from voting.
 *
 * <p>A trusted block is a target before any peer has proved one. When nothing is missing above, {@link Backfill}
 * fetches what is missing below.
 *
 * <p>Every change ends in {@link #advance}, which looks at the state and does what can be done next.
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
     * Starts with the chain as it stands on disk.
     *
     * @param head height of the highest committed block
     * @param quorum members that must have answered before the node stops asking, oneself included if a member
     * @param appender checks a block and its certificate and commits it as the new head; gives why it was refused, if it was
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

    /** The node has started: from now it asks, for a limited time. */
    public List<SyncEffect> start() {
        List<SyncEffect> effects = new ArrayList<>();
        effects.add(new Arm(new AskedLongEnough(), settings.askAtMost()));
        advance(effects);
        return effects;
    }

    /** A peer that serves certified blocks completed its handshake. */
    public List<SyncEffect> peerReady(ConnectionId peer, NodeId node, boolean member) {
        peers.add(peer, node, member);
        backfill.peerReady(peer);
        return List.of(new AskStatus(peer));
    }

    /**
     * Blocks have changed the masternodes.
     *
     * @param newQuorum members that must have answered
     * @param isMember whether this node is one now
     */
    public void membersChanged(int newQuorum, boolean isMember, Set<NodeId> members) {
        quorum = newQuorum;
        ownMember = isMember;
        peers.membersChanged(members);
    }

    /** A connection ended; what was asked of it is asked of another. */
    public List<SyncEffect> peerGone(ConnectionId peer) {
        List<SyncEffect> effects = new ArrayList<>();
        if (peers.remove(peer)) {
            backfill.peerGone(peer);
            advance(effects);
        }
        return effects;
    }

    /** The peer has forgotten the blocks below this height, but for the first. */
    public void keeps(ConnectionId peer, long lowest) {
        peers.update(peer, known -> known.with(known.chain().keeping(lowest)));
    }

    /** The peer showed a valid certificate of this height, or said that its chain has height 0. */
    public List<SyncEffect> proved(ConnectionId peer, long height) {
        return learn(peer, chain -> chain.proved(height));
    }

    /** The peer says that it has this height, by a certificate of voters that this node does not know. */
    public List<SyncEffect> claimed(ConnectionId peer, long height) {
        return learn(peer, chain -> chain.claiming(height));
    }

    private List<SyncEffect> learn(ConnectionId peer, UnaryOperator<PeerChain> news) {
        List<SyncEffect> effects = new ArrayList<>();
        if (peers.update(peer, known -> known.with(news.apply(known.chain())))) {
            advance(effects);
        }
        return effects;
    }

    /** The peer sent certified blocks, asked for or not; those not asked of it are ignored. */
    public List<SyncEffect> received(ConnectionId peer, List<CertifiedBlock> blocks) {
        List<SyncEffect> effects = new ArrayList<>();
        Optional<BlockRange> range = peers.requestOf(peer);
        if (backfill.isAnswer(peer, blocks)) {
            backfill.received(blocks, effects);
            advance(effects);
            return effects;
        }
        if (range.isEmpty()) {
            return effects;
        }
        List<CertifiedBlock> wanted =
                blocks.stream().filter(block -> range.get().contains(block.height())).toList();
        // A peer that has timed out may still answer that request.
        if (wanted.isEmpty() && !blocks.isEmpty() && peers.faultsOf(peer) > 0) {
            return effects;
        }
        // Blocks above a gap wait unchecked, which a stranger must not be able to arrange.
        boolean isUnproven = range.get().start() > peers.provenHeight(peer);
        if (wanted.isEmpty() || (isUnproven && wanted.getFirst().height() != range.get().start())) {
            blame(
                    peer,
                    "sent none of the blocks " + range.get().start() + " to " + range.get().end(),
                    effects);
            advance(effects);
        } else {
            keep(peer, wanted, effects);
        }
        return effects;
    }

    /** The next blocks are to be on their way while these are checked: they are appended in a step of their own. */
    private void keep(ConnectionId from, List<CertifiedBlock> blocks, List<SyncEffect> effects) {
        answers++;
        peers.update(from, SyncPeer::idle);
        fetched.add(from, blocks);
        requestMissing(effects);
        effects.add(new Arm(new BlocksArrived(), Duration.ZERO));
    }

    /** The chain grew without this class, by consensus. */
    public List<SyncEffect> committed(long height) {
        List<SyncEffect> effects = new ArrayList<>();
        if (height > head) {
            head = height;
            advance(effects);
        }
        return effects;
    }

    /** A timer that this class armed has fired. */
    public List<SyncEffect> timerFired(SyncTimer timer) {
        List<SyncEffect> effects = new ArrayList<>();
        switch (timer) {
            case AskedLongEnough() -> asking = false;
            case BlocksArrived() -> {}
            case BackfillExpired(ConnectionId peer, long end) -> backfill.expired(peer, end);
            case RequestExpired(ConnectionId peer, long start) -> {
                if (peers.requestOf(peer).filter(range -> range.start() == start).isPresent()) {
                    peers.update(peer, SyncPeer::timedOut);
                    effects.add(new AskStatus(peer));
                }
            }
        }
        advance(effects);
        return effects;
    }

    /** Asks every peer how far its chain goes. */
    public List<SyncEffect> askAll() {
        return peers.ids(_ -> true).stream().<SyncEffect>map(AskStatus::new).toList();
    }

    /** Whether blocks above the head are asked of this peer now. */
    public boolean isAsked(ConnectionId peer) {
        return peers.requestOf(peer).isPresent();
    }

    /** Whether the node still waits to hear how far the chain goes. */
    public boolean isAsking() {
        return asking;
    }

    /** Whether a quorum of the members, oneself included if a member, has said how far their chains go. */
    public boolean hasHeardQuorum() {
        return peers.answeredMembers() + (ownMember ? 1 : 0) >= quorum;
    }

    /** Whether any peer has said how far its chain goes. */
    public boolean hasHeardAnyPeer() {
        return peers.chains().anyMatch(PeerChain::answered);
    }

    /** Height that some peer proved or the operator knows of and this node lacks, or its own head. */
    public long target() {
        return Math.max(Math.max(head, proven), Math.max(committed, trustedHeight()));
    }

    /** Whether the node has caught up, but for a block that the others may just have decided. */
    public boolean hasCaughtUp() {
        return !asking
                && head >= Math.max(committed, trustedHeight())
                && head >= target() - 1
                && (!settings.mirror() || peers.haveMostAnswered());
    }

    private long trustedHeight() {
        return settings.trusted().map(Checkpoint::height).orElse(0L);
    }

    /** Old blocks that are still to be fetched. */
    public long backfillLeft() {
        return backfill.left(head);
    }

    /** Whether this node's head is below what a peer has proved or the operator knows of. */
    public boolean isBehind() {
        return head < target();
    }

    /**
     * Where peers have more than this node and all of them have forgotten the next block: the lowest that one still
     * has. Without data from elsewhere this node cannot follow.
     */
    public OptionalLong lowestLeft() {
        List<PeerChain> ahead = peers.chains().filter(chain -> chain.proven() > head).toList();
        return ahead.stream().anyMatch(chain -> chain.has(head + 1))
                ? OptionalLong.empty()
                : ahead.stream().mapToLong(PeerChain::lowest).min();
    }

    private void advance(List<SyncEffect> effects) {
        appendInOrder(effects);
        List<PeerChain> targets =
                (ownMember && hasHeardQuorum() ? peers.chainsOfMembers() : peers.chains()).toList();
        proven = targets.stream().mapToLong(PeerChain::proven).max().orElse(0);
        committed = targets.stream().mapToLong(PeerChain::committed).max().orElse(0);
        requestMissing(effects);
        followClaim(effects);
        if (asking && !isBehind() && hasHeardQuorum()) {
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
                blame(next.get().from(), refusal.get(), effects);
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
            BlockRange range =
                    new BlockRange(
                            next, Math.min(last, endOfGap(next, SyncSettings.BLOCKS_PER_REQUEST)));
            Optional<ConnectionId> peer = idlePeerWith(range);
            if (peer.isEmpty()) {
                return;
            }
            request(peer.get(), range, effects);
            next = nextMissing(range.end() + 1);
        }
        overtakeSlowPeer(effects);
    }

    /** Asks for the height as well, which may be provable with the voters known by now. */
    private void followClaim(List<SyncEffect> effects) {
        long next = head + 1;
        if (proven >= next || !peers.ids(peer -> peer.isAsked(next)).isEmpty()) {
            return;
        }
        Optional<ConnectionId> claimant = peers.idle(peer -> peer.chain().claims(next));
        if (claimant.isPresent()) {
            request(
                    claimant.get(),
                    new BlockRange(next, head + SyncSettings.BLOCKS_PER_REQUEST),
                    effects);
            effects.add(new AskStatus(claimant.get()));
        }
    }

    /** Who holds up all others while they wait with what lies above is asked no longer alone, and later than others. */
    private void overtakeSlowPeer(List<SyncEffect> effects) {
        List<ConnectionId> asked = peers.ids(peer -> peer.isAsked(head + 1));
        if (asked.size() != 1) {
            return;
        }
        SyncPeer slow = peers.find(asked.getFirst()).orElseThrow();
        BlockRange range = slow.request().orElseThrow();
        Optional<ConnectionId> faster = idlePeerWith(range);
        if (answers - slow.askedAfter() >= SyncSettings.OVERTAKEN_BY && faster.isPresent()) {
            peers.update(asked.getFirst(), SyncPeer::demoted);
            request(faster.get(), range, effects);
        }
    }

    private void request(ConnectionId peer, BlockRange range, List<SyncEffect> effects) {
        peers.update(peer, known -> known.asked(range, answers));
        effects.add(new AskBlocks(peer, range.start(), range.end()));
        effects.add(
                new Arm(
                        new RequestExpired(peer, range.start()),
                        settings.requestTimeout(peers.faultsOf(peer))));
    }

    private long nextMissing(long height) {
        long next = height;
        while (isOnItsWay(next)) {
            next++;
        }
        return next;
    }

    private long endOfGap(long start, int most) {
        long end = start;
        while (end - start + 1 < most && !isOnItsWay(end + 1)) {
            end++;
        }
        return end;
    }

    private boolean isOnItsWay(long height) {
        return fetched.contains(height) || peers.isRequested(height);
    }

    /** Peers that have the first block of the range will do: they answer with as many as they have. */
    private Optional<ConnectionId> idlePeerWith(BlockRange range) {
        return peers.idle(peer -> peer.chain().has(range.start()));
    }

    private void blame(ConnectionId peer, String reason, List<SyncEffect> effects) {
        peers.update(peer, SyncPeer::atFault);
        effects.add(new Blame(peer, reason));
    }
}
