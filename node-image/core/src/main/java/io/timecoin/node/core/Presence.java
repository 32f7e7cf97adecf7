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
 * Which other masternodes are there right now (consensus.md, Presence). One is there while its connection answers pings,
 * or while its notices keep arriving through relays. Relayed votes prove nothing: peers resend those of masternodes that
 * have died since.
 */
final class Presence {
    /** A masternode that lacks a connection with another repeats its notice this often, whatever the block interval. */
    static final Duration REPEAT = Duration.ofSeconds(5);

    /** Copies of one notice arrive through several relays within this time. */
    static final Duration COPIES = Duration.ofSeconds(2);

    /** For so long after its start a node may wait to hear from a quorum before it takes part. */
    private static final Duration SETTLING = SyncSettings.DEFAULT.askAtMost();

    /** A masternode is gone when this many of its notices in a row are missing. */
    private static final int MISSED = 3;

    /** Release 1.0.0 repeats its notice only with each heartbeat. */
    private static final Duration SLOWEST_REPEAT = Duration.ofMinutes(1);

    /** @param pace the time between its last two notices */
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

    /** A valid notice of this masternode has arrived. */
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

    /** The connection with a peer has ended: only what it says from now on shows that it is there. */
    void gone(PeerInfo peer) {
        peer.publicKey().ifPresent(relayed::remove);
        watch();
    }

    /** A masternode may lack a connection from now on. */
    void watch() {
        if (!armed) {
            armed = true;
            step.add(new NodeEffect.Arm(new NodeTimer.PresenceDue(), REPEAT));
        }
    }

    /** The timer has fired. Returns whether some masternode can hear of this one only through relays. */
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

    /** Other masternodes whose connections answer pings. */
    long connected() {
        return others().flatMap(other -> connection(other).stream())
                .filter(Presence::answers)
                .count();
    }

    /** Other masternodes that are heard through relays only. */
    long relayed(Instant now) {
        return others().filter(other -> connection(other).isEmpty() && isRelayed(other, now))
                .count();
    }

    /**
     * Whether the leader of a round, if it is silent, is gone or may have just restarted. It then lacks blocks, or the connections and the votes that
     * would bring it to a later round.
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

    /** Whether a voter is there and not known to lack blocks. One block behind is a vote on its way. */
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
