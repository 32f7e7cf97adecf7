package io.timecoin.node.core;

import io.timecoin.node.consensus.ConsensusView;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.peers.PeerInfo;
import io.timecoin.node.peers.PeerTable;
import io.timecoin.node.peers.PeersSnapshot.PeerStatus;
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
final class Presence {
    /** A voter that is not connected to all others repeats its notice this often, whatever the block interval. */
    static final Duration REPEAT = Duration.ofSeconds(5);

    /** Copies of one notice arrive through several relays within this time. */
    static final Duration COPIES = Duration.ofSeconds(2);

    /** How long after startup a node may wait to hear from a quorum before it joins consensus. */
    private static final Duration SETTLING = SyncSettings.DEFAULT.askAtMost();

    /** A voter is absent when this many consecutive notices are missing. */
    private static final int MISSED = 3;

    /** Release 1.0.0 repeats its notice only with each heartbeat. */
    private static final Duration SLOWEST_REPEAT = Duration.ofMinutes(1);

    /** When a voter's last notice arrived, and the time between its last two notices. */
    private record Relayed(Instant at, Duration pace) {}

    private final PublicKey own;
    private final LocalChain chain;
    private final PeerTable peers;
    private final Step<NodeEffect> step;
    private final NavigableMap<PublicKey, Relayed> relayed = new TreeMap<>();
    private boolean armed;

    Presence(PublicKey own, LocalChain chain, PeerTable peers, Step<NodeEffect> step) {
        this.own = own;
        this.chain = chain;
        this.peers = peers;
        this.step = step;
    }

    /** Records a valid notice from this voter. */
    void heard(PublicKey member) {
        Duration gap =
                Optional.ofNullable(relayed.get(member))
                        .map(last -> Duration.between(last.at(), step.now()))
                        .orElse(REPEAT);
        if (gap.abs().compareTo(COPIES) >= 0) {
            long millis = Math.clamp(gap.toMillis(), REPEAT.toMillis(), SLOWEST_REPEAT.toMillis());
            relayed.put(member, new Relayed(step.now(), Duration.ofMillis(millis)));
        }
    }

    /** Handles a disconnect: only later notices from the peer show that it is present. */
    void gone(PeerInfo peer) {
        peer.publicKey().ifPresent(relayed::remove);
        watch();
    }

    /** Arms the timer that checks for missing connections, unless it is armed. */
    void watch() {
        if (!armed) {
            armed = true;
            step.add(new NodeEffect.Arm(new NodeTimer.PresenceDue(), REPEAT));
        }
    }

    /** Handles the timer. Returns whether some voter can hear from this one only through relays. */
    boolean due() {
        armed = false;
        relayed.keySet().removeIf(key -> !chain.members().contains(key));
        boolean lacksOne =
                chain.members().contains(own)
                        && others().anyMatch(other -> connection(other).isEmpty());
        if (lacksOne) {
            watch();
        }
        return lacksOne && !peers.isDialling(step.now());
    }

    /** Counts the other voters whose connections answer pings. */
    long connected() {
        return others().flatMap(other -> connection(other).stream())
                .filter(Presence::answers)
                .count();
    }

    /** Counts the other voters that are heard only through relays. */
    long relayed(Instant now) {
        return others().filter(other -> connection(other).isEmpty() && isRelayed(other, now))
                .count();
    }

    /**
     * Whether the leader of a round, if it is silent, is down or may have just restarted. After a restart it lacks
     * blocks, or the connections and votes that would bring it to a later round.
     */
    boolean cannotPropose(ConsensusView view) {
        return !isAtHead(view.leader(), step.now())
                || (view.round() > 0 && !isSettled(view.leader()));
    }

    private boolean isSettled(PublicKey voter) {
        return connection(voter)
                .filter(peer -> step.now().isAfter(peer.connectedSince().plus(SETTLING)))
                .isPresent();
    }

    /** Whether a voter is present and not known to be behind. A lag of one block may be just a vote in transit. */
    boolean isAtHead(PublicKey voter, Instant now) {
        return voter.equals(own)
                || connection(voter)
                        .map(peer -> answers(peer) && peer.height().orElse(0) >= chain.height() - 1)
                        .orElseGet(() -> isRelayed(voter, now));
    }

    private boolean isRelayed(PublicKey member, Instant now) {
        Relayed last = relayed.get(member);
        return last != null && now.isBefore(last.at().plus(last.pace().multipliedBy(MISSED)));
    }

    private static boolean answers(PeerStatus peer) {
        return peer.missedPongs() == 0;
    }

    private Optional<PeerStatus> connection(PublicKey member) {
        return peers.connection(NodeId.of(member)).flatMap(peers::status);
    }

    private Stream<PublicKey> others() {
        return chain.members().members().stream()
                .map(Member::publicKey)
                .filter(key -> !key.equals(own));
    }
}
