package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.api.NodeAccess;
import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.harness.NodeVariant;
import io.timecoin.bench.harness.UnsupervisedNetwork;
import io.timecoin.bench.load.SignedLoad;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.Version;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.Directories;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signer;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.simulator.forgery.Flood;
import io.timecoin.simulator.forgery.Floods;
import io.timecoin.timenet.load.Funds;
import io.timecoin.wallet.OwnedKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One of four voters and twenty unknown peers flood real masternodes with the default heap, which must miss no slot and
 * finalize payments. It judges real time, so {@code .ci/nightly} runs it alone, and sets {@code floods.seconds}.
 */
@Tag("nightly")
class FaultyPeersTest {
    private static final Duration FLOODING = Duration.ofSeconds(Integer.getInteger("floods.seconds", 600));
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final int HONEST = 3;
    private static final int UNKNOWN_PEERS = 20;
    private static final int PAYMENTS_PER_SECOND = 5;

    /** The floods do not ask for the head themselves, or a slow node would slow them down. */
    private static final Duration HEAD_POLL = Duration.ofMillis(500);

    /** These are ignored or too long unless a voter sends them. */
    private static final Set<Flood> OF_VOTERS = EnumSet.of(Flood.WIDE_PROPOSALS, Flood.FULL_LISTS, Flood.WIDE_ANSWERS);

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Line(byte[] bytes, Instant made) {}

    private final Ed25519 keys = new Ed25519();
    private final Map<Flood, Line> lines = new EnumMap<>(Flood.class);
    private volatile Floods.Head head = new Floods.Head(0, Hash.ZERO, 0);

    @Test
    void noSlotIsMissedAndPaymentsBecomeFinal(@TempDir Path folder) throws Exception {
        try (BenchSandbox sandbox = BenchSandbox.of(context(folder));
                UnsupervisedNetwork network =
                        UnsupervisedNetwork.start(
                                sandbox.context(),
                                Collections.nCopies(
                                        HONEST + 1, NodeVariant.of(sandbox.image("time-node:" + Version.NUMBER))),
                                folder,
                                INTERVAL,
                                RuleSet.NEWEST);
                SignedLoad load = SignedLoad.sign(network.funds(), PAYMENTS_PER_SECOND * (int) FLOODING.toSeconds())) {
            List<Node> honest =
                    network.addresses().subList(0, HONEST).stream().map(uri -> new Node(uri.toString())).toList();
            load.connect(ofHonestNodes(network.funds()));
            // From now on this test speaks with the key of the fourth voter.
            ProcessHandle fourth = network.processes().get(HONEST);
            fourth.destroyForcibly();
            fourth.onExit().join();
            Signer faulty = keys.signer(MasternodeKey.parse(Files.readString(folder.resolve("node-3.pem"))).seed());
            long height = honest.getFirst().height();
            Eventually.await("blocks of three voters", () -> honest.getFirst().height() > height + 2);
            List<Long> missedBefore = missedSlots(honest);

            ScheduledExecutorService observer = Executors.newSingleThreadScheduledExecutor();
            var _ =
                    observer.scheduleWithFixedDelay(
                            () -> noteHead(honest.getFirst()), 0, HEAD_POLL.toMillis(), TimeUnit.MILLISECONDS);
            List<FloodingPeer> peers = startFloods(network, folder, faulty);
            SignedLoad.Answers payments;
            try {
                payments = load.offer(PAYMENTS_PER_SECOND, FLOODING, 1);
            } finally {
                observer.shutdownNow();
                for (FloodingPeer peer : peers) {
                    peer.close();
                }
            }

            System.out.printf(
                    "the floods sent %,d MB; %d payments were final, the slowest after %.0f ms%n",
                    peers.stream().mapToLong(FloodingPeer::sentBytes).sum() >> 20,
                    payments.finalMillis().size(),
                    payments.finalMillis().stream().mapToDouble(Double::doubleValue).max().orElse(0));
            assertThat(peers).allMatch(peer -> peer.sentBytes() > 0);
            assertThat(network.processes().subList(0, HONEST)).allMatch(ProcessHandle::isAlive);
            assertThat(missedSlots(honest)).as("missed slots").isEqualTo(missedBefore);
            assertThat(honest)
                    .allMatch(node -> Node.hasBlockWithin(node.status().orElseThrow(), INTERVAL.multipliedBy(2)));
            assertThat(payments.busyMillis()).as("refused payments").isEmpty();
        }
    }

    private List<FloodingPeer> startFloods(UnsupervisedNetwork network, Path folder, Signer faulty) throws IOException {
        Hash chainId = Genesis.parse(Files.readString(folder.resolve("genesis.json"))).hash();
        List<Signer> owners = IntStream.range(0, Floods.MAX_INPUTS).mapToObj(i -> key("owner " + i)).toList();
        Floods floods = new Floods(chainId, faulty, owners::get, Floods.MAX_INPUTS, new Random());
        Function<Flood, byte[]> frames = flood -> line(floods, flood);
        List<Flood> ofAnybody = Stream.of(Flood.values()).filter(flood -> !OF_VOTERS.contains(flood)).toList();
        List<FloodingPeer> peers = new ArrayList<>();
        for (int slot = 0; slot < HONEST; slot++) {
            peers.add(
                    new FloodingPeer(
                            network.port(slot), chainId, Optional.of(faulty), List.of(Flood.values()), frames));
        }
        for (int i = 0; i < UNKNOWN_PEERS; i++) {
            Optional<Signer> key = i % 2 == 0 ? Optional.of(key("unknown " + i)) : Optional.empty();
            peers.add(new FloodingPeer(network.port(i % HONEST), chainId, key, ofAnybody, frames));
        }
        return peers;
    }

    private void noteHead(Node node) {
        node.status().stream()
                .flatMap(status -> status.chain().recent().stream())
                .max(Comparator.comparingLong(NodeStatus.RecentBlock::height))
                .ifPresent(newest -> head = new Floods.Head(newest.height(), Hash.fromHex(newest.hash()), 0));
    }

    private synchronized byte[] line(Floods floods, Flood flood) {
        Line line = lines.get(flood);
        if (line == null || line.made().plus(lifetimeOf(flood)).isBefore(Instant.now())) {
            line = new Line(FloodingPeer.frame(floods.next(flood, head)), Instant.now());
            lines.put(flood, line);
        }
        return line.bytes();
    }

    /**
     * How long a line is reused. Building it takes CPU from the nodes, but some fill a buffer only while they are new.
     */
    private static Duration lifetimeOf(Flood flood) {
        return switch (flood) {
            case SPARSE_APPROVALS, SPARSE_CLAIMS, DISTANT_VOTES -> Duration.ZERO;
            case WIDE_PROPOSALS, FULL_LISTS, COMPACT_PROPOSALS, BLOCK_REQUESTS -> INTERVAL;
            case COSTLY_ORPHANS, NEXT_SET_APPROVALS, PADDED_CERTIFICATES, PADDED_CLAIMS, KEY_LISTS ->
                    Duration.ofSeconds(10);
            case COSTLY_FORGERIES, EMPTY_OUTPUTS, WIDE_ANSWERS, STALE_NOTICES, DISTANT_HEIGHTS, UNSIGNED_BLOCKS ->
                    FLOODING;
        };
    }

    private Signer key(String name) {
        return keys.signer(Sha256.hash(Bytes.utf8(name)).bytes());
    }

    private static List<Long> missedSlots(List<Node> nodes) {
        return nodes.stream().map(node -> node.status().orElseThrow().chain().missedSlots()).toList();
    }

    private static CliContext context(Path folder) {
        return new CliContext(
                new Directories(folder.resolve("state"), folder.resolve("data")),
                Path.of(Launcher.JAVA),
                Optional.of(Launcher.HOME),
                Clock.systemUTC(),
                new Terminal(System.out, System.err, false),
                Launcher.timenetFiles());
    }

    private static Funds ofHonestNodes(Funds all) {
        return new Funds() {
            @Override
            public List<Supplier<NodeAccess>> access() {
                return all.access().subList(0, HONEST);
            }

            @Override
            public OwnedKey key() {
                return all.key();
            }

            @Override
            public Funds.Hold lock() throws InterruptedException {
                return all.lock();
            }

            @Override
            public void close() {
                all.close();
            }
        };
    }
}
