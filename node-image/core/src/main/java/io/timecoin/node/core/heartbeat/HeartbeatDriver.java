package io.timecoin.node.core.heartbeat;

import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeTimer;
import io.timecoin.node.core.peers.MessageRelay;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.core.state.NodeSettings;
import io.timecoin.node.core.state.VoterActivity;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.SignatureVerifier;
import io.timecoin.node.heartbeat.HeartbeatView;
import io.timecoin.node.heartbeat.Heartbeats;
import io.timecoin.node.heartbeat.StandbyHeartbeats;
import io.timecoin.node.masternode.Attestation;
import io.timecoin.node.masternode.Heartbeat;
import io.timecoin.node.peers.PeerTable;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.PeerInfo;
import io.timecoin.node.step.Cadence;
import io.timecoin.node.step.Step;
import io.timecoin.node.wire.MasternodeMessage;
import io.timecoin.node.wire.MasternodeMessage.HeartbeatAttestation;
import io.timecoin.node.wire.MasternodeMessage.HeartbeatBroadcast;
import io.timecoin.node.wire.MasternodeMessage.SlotCount;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Sends and receives heartbeats and attestations. Reference nodes do not know the masternodes named in them. */
public final class HeartbeatDriver {
    /** A standby sends each heartbeat to this many voters, which relay it to the others. */
    private static final int RELAYS = 4;

    /** A new standby delays its first heartbeat this long, until the voters have its registration too. */
    private static final Duration FIRST_HEARTBEAT_DELAY = Duration.ofSeconds(1);

    private final PublicKey own;
    private final LocalChain chain;
    private final Heartbeats heartbeats;
    private final Cadence cadence;
    private final StandbyHeartbeats standbys;
    private final PeerTable peers;
    private final MessageRelay relay;
    private final VoterActivity activity;
    private final Step<NodeEffect> step;
    private final AttestationSender attestations;

    private boolean isFirstDue;
    private Optional<Heartbeat.Signed> newest = Optional.empty();

    public HeartbeatDriver(
            NodeSettings settings,
            SignatureVerifier signatures,
            LocalChain chain,
            PeerTable peers,
            MessageRelay relay,
            VoterActivity activity,
            Step<NodeEffect> step) {
        this.heartbeats =
                new Heartbeats(
                        settings.local().signer(),
                        signatures,
                        Duration.ofSeconds(settings.genesis().blockIntervalSeconds()),
                        chain.members());
        this.cadence = new Cadence(settings.local().startMillis(), heartbeats.interval());
        this.standbys =
                new StandbyHeartbeats(signatures, heartbeats.interval(), key -> chain.membership().standby(key));
        this.own = settings.local().signer().publicKey();
        this.chain = chain;
        this.peers = peers;
        this.relay = relay;
        this.activity = activity;
        this.step = step;
        this.attestations = new AttestationSender(heartbeats, chain, peers, step, this::attest);
        heartbeats.setStandby(chain.membership().standby(own));
    }

    /**
     * Starts a heartbeat interval and sends this node's heartbeat with its missed slot count.
     *
     * @param isSynced whether the node has caught up; a standby sends no heartbeat otherwise
     */
    public void due(SlotCount slots, boolean isSynced) {
        isFirstDue = false;
        newest = heartbeats.tick(step.now()).filter(_ -> isSynced || !isStandby(own));
        newest.ifPresent(signed -> {
            if (isStandby(own)) {
                standbys.received(signed, step.now());
                standbys.heightReported(own, slots.height(), chain.height());
                send(relays(signed.heartbeat()), toWire(signed, Optional.of(slots)));
            } else {
                activity.heartbeat(own, step.now());
                send(peers.ready(peer -> peer.publicKey().isPresent()), toWire(signed, Optional.of(slots)));
            }
        });
        Duration untilNext = cadence.untilNext(step.now());
        attestations.heartbeatSent(untilNext);
        step.add(new NodeEffect.Arm(new NodeTimer.HeartbeatDue(), untilNext));
    }

    /** Schedules an early heartbeat for a standby that has just registered or caught up. */
    public void recheck(boolean isSynced) {
        if (newest.isEmpty() && !isFirstDue && isSynced && isStandby(own)) {
            isFirstDue = true;
            step.add(new NodeEffect.Arm(new NodeTimer.HeartbeatDue(), FIRST_HEARTBEAT_DELAY));
        }
    }

    /** Picks the non-voters and a few voters. The voters rotate, so that no small group can censor a standby. */
    private List<ConnectionId> relays(Heartbeat heartbeat) {
        List<ConnectionId> voters = new ArrayList<>(peers.ready(this::isVoter));
        Collections.rotate(voters, heartbeat.hash().hashCode());
        return Stream.concat(
                        voters.stream().limit(RELAYS),
                        peers.ready(peer -> peer.publicKey().isPresent() && !isVoter(peer)).stream())
                .toList();
    }

    /** Sends a new peer the newest heartbeat at once, so that neither side waits an interval after a restart. */
    public void peerReady(ConnectionId connection, PeerInfo peer) {
        newest.filter(_ -> peer.publicKey().isPresent())
                .ifPresent(signed -> step.add(new NodeAction.Send(connection, toWire(signed, Optional.empty()))));
    }

    /** Updates the voters and standbys after a block. */
    public void membersChanged() {
        heartbeats.membersChanged(chain.members());
        heartbeats.setStandby(chain.membership().standby(own));
        standbys.membersChanged();
    }

    public void received(ConnectionId from, HeartbeatBroadcast message) {
        Heartbeat.Signed signed = fromWire(message);
        PublicKey author = signed.heartbeat().publicKey();
        if (!speaksFor(from, author)) {
            return;
        }
        if (isStandby(author)) {
            receivedFromStandby(from, signed, message);
        } else if (!heartbeats.isNewest(signed.heartbeat())) {
            heartbeats
                    .received(author, signed, step.now())
                    .ifPresent(attestation -> attestations.add(signed.heartbeat(), attestation));
            if (heartbeats.isNewest(signed.heartbeat())) {
                activity.heartbeat(author, step.now());
                relay.relay(from, author, message.signature(), message);
            }
        }
    }

    /** Handles {@link NodeTimer.AttestationsDue}. */
    public void attestationsDue() {
        attestations.flush();
    }

    /** Handles {@link NodeTimer.SpareAttestationDue}. */
    public void spareAttestationDue(PublicKey author) {
        attestations.spareDue(author);
    }

    private void receivedFromStandby(ConnectionId from, Heartbeat.Signed signed, HeartbeatBroadcast message) {
        PublicKey author = signed.heartbeat().publicKey();
        if (!standbys.received(signed, step.now()) || message.slots().isEmpty()) {
            return;
        }
        standbys.heightReported(author, message.slots().get().height(), chain.height());
        boolean isDirect = peers.key(from).equals(Optional.of(author));
        if (isDirect && chain.members().contains(own) && standbys.claimRelay(author)) {
            send(peers.ready(this::isVoter), message);
        }
    }

    public void received(ConnectionId from, HeartbeatAttestation message) {
        Attestation.Signed signed = fromWire(message);
        PublicKey witness = signed.attestation().publicKey();
        if (speaksFor(from, witness) && !heartbeats.isRecorded(signed.attestation())) {
            heartbeats.received(witness, signed, step.now());
            if (heartbeats.isRecorded(signed.attestation())) {
                relay.relay(from, witness, message.signature(), message);
            }
        }
    }

    /** Accepts a message only from its authenticated author or a relaying voter, so others cost no signature check. */
    private boolean speaksFor(ConnectionId connection, PublicKey author) {
        return peers.key(connection).filter(key -> key.equals(author) || chain.members().contains(key)).isPresent();
    }

    /** Returns when the newest heartbeat of a voter expires, or empty if it has none. */
    public Optional<Instant> expiryOf(PublicKey voter) {
        return heartbeats.expiryOf(voter);
    }

    public List<HeartbeatView> view() {
        return heartbeats.view();
    }

    public StandbyHeartbeats standbys() {
        return standbys;
    }

    private boolean isStandby(PublicKey key) {
        return chain.membership().standby(key).isPresent();
    }

    private boolean isVoter(PeerInfo peer) {
        return peer.publicKey().filter(chain.members()::contains).isPresent();
    }

    /**
     * Standbys get no attestations: there are three for each heartbeat, and they would be most of a voter's traffic.
     */
    private void attest(Attestation.Signed attestation) {
        send(peers.ready(peer -> peer.publicKey().filter(key -> !isStandby(key)).isPresent()), toWire(attestation));
    }

    private void send(List<ConnectionId> to, MasternodeMessage message) {
        NodeAction.Send.toAll(to, message).ifPresent(step::add);
    }

    private static HeartbeatBroadcast toWire(Heartbeat.Signed message, Optional<SlotCount> slots) {
        Heartbeat heartbeat = message.heartbeat();
        return new HeartbeatBroadcast(
                heartbeat.address(),
                heartbeat.sequence(),
                heartbeat.timestamp(),
                heartbeat.publicKey(),
                message.signature(),
                slots);
    }

    private static Heartbeat.Signed fromWire(HeartbeatBroadcast message) {
        return new Heartbeat.Signed(
                new Heartbeat(
                        message.masternodeAddress(),
                        message.sequenceNumber(),
                        message.timestamp(),
                        message.masternodePubkey()),
                message.signature());
    }

    private static HeartbeatAttestation toWire(Attestation.Signed message) {
        Attestation attestation = message.attestation();
        return new HeartbeatAttestation(
                attestation.heartbeat(),
                attestation.witness(),
                attestation.publicKey(),
                attestation.timestamp(),
                message.signature());
    }

    private static Attestation.Signed fromWire(HeartbeatAttestation message) {
        return new Attestation.Signed(
                new Attestation(
                        message.heartbeatHash(),
                        message.witnessAddress(),
                        message.witnessTimestamp(),
                        message.witnessPubkey()),
                message.signature());
    }
}
