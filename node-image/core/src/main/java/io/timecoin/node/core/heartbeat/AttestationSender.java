package io.timecoin.node.core.heartbeat;

import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeTimer;
import io.timecoin.node.core.state.LocalChain;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.heartbeat.Heartbeats;
import io.timecoin.node.masternode.Attestation;
import io.timecoin.node.masternode.Heartbeat;
import io.timecoin.node.peers.PeerTable;
import io.timecoin.node.step.Step;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Decides when this node sends its attestations. Each one wakes every peer, which costs more than verifying it, so in a
 * large set they are sent in batches, twice per heartbeat interval.
 */
final class AttestationSender {
    /** Sets with more voters than this use batches. */
    static final int MAX_UNBATCHED_VOTERS = 16;

    /** How long a spare witness waits for attestations that are due; less than half the shortest heartbeat interval. */
    private static final Duration SPARE_DELAY = Duration.ofSeconds(2);

    private final Heartbeats heartbeats;
    private final LocalChain chain;
    private final PeerTable peers;
    private final Step<NodeEffect> step;
    private final Consumer<Attestation.Signed> broadcast;

    // Both are keyed by the heartbeat's author.
    private final Map<PublicKey, Attestation.Signed> batch = new TreeMap<>();
    private final Map<PublicKey, Attestation.Signed> spare = new TreeMap<>();

    AttestationSender(
            Heartbeats heartbeats,
            LocalChain chain,
            PeerTable peers,
            Step<NodeEffect> step,
            Consumer<Attestation.Signed> broadcast) {
        this.heartbeats = heartbeats;
        this.chain = chain;
        this.peers = peers;
        this.step = step;
        this.broadcast = broadcast;
    }

    /** Sends, queues or drops an attestation, depending on this node's turn among the heartbeat's witnesses. */
    void add(Heartbeat heartbeat, Attestation.Signed attestation) {
        PublicKey author = heartbeat.publicKey();
        boolean isBatched = isLargeSet() && !heartbeats.expiresBy(author, step.now().plus(heartbeats.interval()));
        switch (heartbeats.turn(heartbeat, member -> peers.connection(member.publicKey()).isPresent())) {
            case FIRST -> {
                if (isBatched) {
                    batch.put(author, attestation);
                } else {
                    broadcast.accept(attestation);
                }
            }
            case SPARE -> {
                spare.put(author, attestation);
                step.add(
                        new NodeEffect.Arm(
                                new NodeTimer.SpareAttestationDue(author),
                                isBatched ? SPARE_DELAY.plus(batchInterval()) : SPARE_DELAY));
            }
            case NEVER -> {}
        }
    }

    /** Sends a batch with this node's heartbeat, and schedules the one before its next. */
    void heartbeatSent(Duration untilNext) {
        flush();
        if (isLargeSet()) {
            step.add(new NodeEffect.Arm(new NodeTimer.AttestationsDue(), untilNext.minus(batchInterval())));
        }
    }

    void flush() {
        batch.values().forEach(broadcast);
        batch.clear();
    }

    /** Sends the spare attestation of a voter's heartbeat, if the first witnesses have not verified it. */
    void spareDue(PublicKey author) {
        Optional.ofNullable(spare.remove(author))
                .filter(signed -> heartbeats.lacksWitnesses(signed.attestation().heartbeat()))
                .ifPresent(broadcast);
    }

    private boolean isLargeSet() {
        return chain.members().size() > MAX_UNBATCHED_VOTERS;
    }

    private Duration batchInterval() {
        return heartbeats.interval().dividedBy(2);
    }
}
