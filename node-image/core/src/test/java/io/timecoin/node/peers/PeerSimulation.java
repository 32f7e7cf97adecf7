package io.timecoin.node.peers;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.peers.api.ConfiguredPeer;
import io.timecoin.node.peers.api.PeerEffect;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.node.simulated.StubSignatures;
import io.timecoin.node.simulation.VirtualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiPredicate;

/** Simulates a network of peer tables under a virtual clock. It is deterministic for a seed. */
final class PeerSimulation {
    private static final Instant START = Instant.parse("2026-11-01T00:00:00Z");
    private static final Duration UNREACHABLE = Duration.ofSeconds(3);

    final StubSignatures keys = new StubSignatures();
    final List<SimulatedNode> nodes = new ArrayList<>();
    final VirtualClock clock = new VirtualClock(START);
    final Random random;

    private final PeerSettings settings;
    private final Duration maxLatency;
    private BiPredicate<SimulatedNode, SimulatedNode> canDial = (from, to) -> true;
    private BiPredicate<SimulatedNode, SimulatedNode> isRejected = (from, to) -> false;
    private Optional<Hash> digest = Optional.empty();

    PeerSimulation(long seed, int size, PeerSettings settings, Duration maxLatency) {
        this.random = new Random(seed);
        this.settings = settings;
        this.maxLatency = maxLatency;
        for (int i = 0; i < size; i++) {
            nodes.add(new SimulatedNode(this, "node-" + i, new PeerAddress("10.0.0." + i, 24100)));
        }
    }

    /** Decides which dials arrive; the others time out. */
    void reachability(BiPredicate<SimulatedNode, SimulatedNode> rule) {
        canDial = rule;
    }

    /** Decides which dials are refused although the peer listens, as by a network policy. */
    void rejection(BiPredicate<SimulatedNode, SimulatedNode> rule) {
        isRejected = rule;
    }

    /** Starts every node at a random moment within this time. */
    void startAll(Duration within) {
        for (SimulatedNode node : nodes) {
            clock.after(randomUpTo(within), node::start);
        }
    }

    void run(Duration duration) {
        clock.run(duration);
    }

    PeerSettings settings() {
        return settings;
    }

    Duration randomUpTo(Duration max) {
        return Duration.ofNanos(1 + (long) (random.nextDouble() * max.toNanos()));
    }

    Duration latency() {
        return randomUpTo(maxLatency);
    }

    Bytes nonce() {
        byte[] nonce = new byte[32];
        random.nextBytes(nonce);
        return Bytes.of(nonce);
    }

    List<NodeId> ids() {
        return nodes.stream().map(node -> NodeId.of(node.signer.publicKey())).toList();
    }

    List<ConfiguredPeer> configuration() {
        return nodes.stream()
                .map(node ->
                        new ConfiguredPeer(Optional.of(NodeId.of(node.signer.publicKey())), node.address, node.name))
                .toList();
    }

    /** Begins to hash all effects, which would take most of the time of a large run. */
    void keepDigest() {
        digest = Optional.of(Hash.ZERO);
    }

    /** Returns the digest of all effects since {@link #keepDigest}. */
    Hash digest() {
        return digest.orElseThrow();
    }

    void record(SimulatedNode node, PeerEffect effect) {
        digest = digest.map(before -> Sha256.hash(before.bytes(), Bytes.utf8(clock.now() + node.name + effect)));
    }

    void dial(SimulatedNode from, int life, PeerAddress address) {
        SimulatedNode to = nodes.stream().filter(node -> node.address.equals(address)).findFirst().orElseThrow();
        if (!canDial.test(from, to)) {
            clock.after(UNREACHABLE, () -> from.dialFailed(life, address, "timed out"));
            return;
        }
        clock.after(
                latency(),
                () -> {
                    if (to.isUp() && !isRejected.test(from, to)) {
                        new SimulatedLink(this, from, life, to).open(address);
                    } else {
                        clock.after(latency(), () -> from.dialFailed(life, address, "refused"));
                    }
                });
    }

    /** All links that are ready at both ends. */
    List<SimulatedLink> readyLinks() {
        return nodes.stream()
                .flatMap(node -> node.links().stream())
                .distinct()
                .filter(SimulatedLink::isReadyOnBothSides)
                .toList();
    }
}
