package io.timecoin.node.core.peers;

import io.timecoin.node.consensus.ConsensusView;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeTimer;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.peers.PeerTable;
import io.timecoin.node.peers.api.PeerInfo;
import io.timecoin.node.peers.api.PeersSnapshot.PeerStatus;
import io.timecoin.node.step.Step;
import io.timecoin.node.sync.SyncSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tracks which other voters are reachable right now (consensus.md, Presence). A voter is present while its connection
 * answers pings, or while its notices keep arriving through relays. Relayed votes prove nothing, because peers resend
 * the votes of masternodes that have since died.
 */
public final class PresenceTracker {
    /** A voter that is not connected to all others repeats its notice this often, whatever the block interval. */
    private static final Duration MIN_NOTICE_INTERVAL = Duration.ofSeconds(5);

    /** In a large set the interval is this per voter: one stopped voter makes all others repeat theirs to all. */
    private static final Duration NOTICE_INTERVAL_PER_VOTER = Duration.ofMillis(500);

    /** Copies of one notice arrive through several relays within this time. */
    static final Duration DEDUP_WINDOW = Duration.ofSeconds(2);

    /** How long after startup a node may wait to hear from a quorum before it joins consensus. */
    private static final Duration STARTUP_PERIOD = SyncSettings.DEFAULT.askAtMost();

    /** A voter is absent when this many consecutive notices are missing. */
    private static final int MAX_MISSED_NOTICES = 3;

    /** No voter waits longer between two notices, however large its set. */
    private static final Duration MAX_NOTICE_INTERVAL = Duration.ofMinutes(1);

    /**
     * When a voter's last notice arrived, and the time between its last two notices.
     *
     * @param notAfter when that notice stops counting, whatever the pace
     */
    private record Relayed(Instant at, Duration pace, Instant notAfter) {}

    private final PublicKey own;
    private final LocalChain chain;
    private final PeerTable peers;
    private final Step<NodeEffect> step;
    private final NavigableMap<PublicKey, Relayed> relayed = new TreeMap<>();

    /** When the last fresh notice of each voter arrived. No copy changes that. */
    private final NavigableMap<PublicKey, Instant> freshAt = new TreeMap<>();

    private boolean armed;

    public PresenceTracker(PublicKey own, LocalChain chain, PeerTable peers, Step<NodeEffect> step) {
        this.own = own;
        this.chain = chain;
        this.peers = peers;
        this.step = step;
    }

    /** Returns how often a voter of this set repeats its notice while it lacks a connection. */
    static Duration noticeInterval(MemberSet voters) {
        return Duration.ofMillis(
                Math.clamp(
                        NOTICE_INTERVAL_PER_VOTER.toMillis() * voters.size(),
                        MIN_NOTICE_INTERVAL.toMillis(),
                        MAX_NOTICE_INTERVAL.toMillis()));
    }

    /** Records a valid notice that is new, and so cannot be a copy that anybody has kept. */
    void freshNoticeReceived(PublicKey member) {
        freshAt.put(member, step.now());
        noticeReceived(member, Instant.MAX);
    }

    /** Records a valid notice from this voter, which counts until this time at most. */
    void noticeReceived(PublicKey member, Instant notAfter) {
        Duration gap =
                Optional.ofNullable(relayed.get(member))
                        .map(last -> Duration.between(last.at(), step.now()))
                        .orElse(noticeInterval(chain.members()));
        if (gap.abs().compareTo(DEDUP_WINDOW) >= 0) {
            long millis =
                    Math.clamp(
                            gap.toMillis(), noticeInterval(chain.members()).toMillis(), MAX_NOTICE_INTERVAL.toMillis());
            relayed.put(member, new Relayed(step.now(), Duration.ofMillis(millis), notAfter));
        }
    }

    /** Handles a disconnect: only later notices from the peer show that it is present. */
    public void peerDisconnected(PeerInfo peer) {
        peer.publicKey().ifPresent(relayed::remove);
        peer.publicKey().ifPresent(freshAt::remove);
        armTimer();
    }

    /** Arms the timer that checks for missing connections, unless it is armed. */
    public void armTimer() {
        if (!armed) {
            armed = true;
            step.add(new NodeEffect.Arm(new NodeTimer.PresenceDue(), noticeInterval(chain.members())));
        }
    }

    /** Handles the timer. Returns whether some voter can hear from this one only through relays. */
    public boolean timerFired() {
        armed = false;
        relayed.keySet().removeIf(key -> !chain.members().contains(key));
        freshAt.keySet().retainAll(relayed.keySet());
        boolean lacksOne = chain.members().contains(own) && others().anyMatch(other -> connection(other).isEmpty());
        if (lacksOne) {
            armTimer();
        }
        return lacksOne && !peers.isDialling(step.now());
    }

    /** Counts the other voters whose connections answer pings. */
    public long connected() {
        return others().flatMap(other -> connection(other).stream()).filter(PresenceTracker::answersPings).count();
    }

    /** Counts the other voters that are heard only through relays. */
    public long relayed(Instant now) {
        return others().filter(other -> connection(other).isEmpty() && isRelayed(other, now)).count();
    }

    /**
     * Whether the leader of a round, if it is silent, is down or may have just restarted. After a restart it lacks
     * blocks, or the connections and votes that would bring it to a later round.
     */
    public boolean cannotPropose(ConsensusView view) {
        return !isAtHead(view.leader(), step.now()) || (view.round() > 0 && !isSettled(view.leader()));
    }

    private boolean isSettled(PublicKey voter) {
        return connection(voter)
                .filter(peer -> step.now().isAfter(peer.connectedSince().plus(STARTUP_PERIOD)))
                .isPresent();
    }

    /** Whether a voter is this node, has a connection, or keeps sending notices through relays. */
    public boolean isReachable(PublicKey voter, Instant now) {
        return voter.equals(own) || connection(voter).isPresent() || isRelayed(voter, now);
    }

    /** Whether a voter is present and not known to be behind. A lag of one block may be just a vote in transit. */
    public boolean isAtHead(PublicKey voter, Instant now) {
        return voter.equals(own)
                || connection(voter)
                        .map(peer -> answersPings(peer) && peer.height().orElse(0) >= chain.height() - 1)
                        .orElseGet(() -> isRelayed(voter, now));
    }

    /**
     * Whether a motion may count on this voter for the quorum of the next set. A mistake there halts the chain, so a
     * voter without a connection needs a fresh notice, and a precommit for one of the last two blocks.
     *
     * @param signed the highest height that it was seen to sign
     */
    public boolean isLive(PublicKey voter, long signed, Instant now) {
        Instant fresh = freshAt.get(voter);
        Duration lifetime = noticeInterval(chain.members()).multipliedBy(MAX_MISSED_NOTICES);
        return isAtHead(voter, now)
                && (voter.equals(own)
                        || connection(voter).isPresent()
                        || (fresh != null && now.isBefore(fresh.plus(lifetime)) && signed >= chain.height() - 1));
    }

    /** Returns when the voter's connection began, if it has one. */
    Optional<Instant> connectedSince(PublicKey voter) {
        return connection(voter).map(PeerStatus::connectedSince);
    }

    /** Whether the voter has a connection, or has not left out a notice. */
    boolean isInTouch(PublicKey voter) {
        Relayed last = relayed.get(voter);
        return connection(voter).isPresent()
                || (last != null
                        && step.now().isBefore(last.at().plus(noticeInterval(chain.members()).multipliedBy(2))));
    }

    private boolean isRelayed(PublicKey member, Instant now) {
        Relayed last = relayed.get(member);
        return last != null
                && now.isBefore(last.notAfter())
                && now.isBefore(last.at().plus(last.pace().multipliedBy(MAX_MISSED_NOTICES)));
    }

    private static boolean answersPings(PeerStatus peer) {
        return peer.missedPongs() == 0;
    }

    private Optional<PeerStatus> connection(PublicKey member) {
        return peers.connection(member).flatMap(peers::status);
    }

    private Stream<PublicKey> others() {
        return chain.members().members().stream().map(Member::publicKey).filter(key -> !key.equals(own));
    }
}
