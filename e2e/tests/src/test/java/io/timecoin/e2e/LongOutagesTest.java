package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.timecoin.bench.wan.NetworkNamespace;
import io.timecoin.bench.wan.Wan;
import io.timecoin.bench.wan.WanConditions;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.StatusCodec;
import io.timecoin.operator.platform.MasternodeKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Loses every packet between real masternodes for up to ten minutes, and times their recovery. Unlike other tests it
 * judges a duration, so {@code .ci/nightly} runs it alone, and sets its system properties.
 */
@Tag("nightly")
class LongOutagesTest {
    private static final int MASTERNODES = Integer.getInteger("outages.masternodes", 4);

    private static final List<Duration> OUTAGES =
            Stream.of(10, 30, 120, 600)
                    .filter(seconds -> seconds <= Integer.getInteger("outages.longest", seconds))
                    .map(Duration::ofSeconds)
                    .toList();

    /** The promise for up to ten voters. */
    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(10);

    /** Short enough that the shortest outage leaves a block overdue. */
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Without random loss, so that only the outage is timed. */
    private static final WanConditions OCEAN = new WanConditions(Duration.ofMillis(150), 0);

    private static final PortBlock PORTS = new PortBlock(PortBlock.FIRST_BASE);

    private final List<String> lateRecoveries = new ArrayList<>();

    @Test
    void anOverdueBlockAndAPaymentComeWithinTenSecondsOfEachOutage(@TempDir Path folder)
            throws IOException, InterruptedException {
        assumeThat(Wan.missing()).as("what delaying packets needs, and is missing").isEmpty();
        Path spec = Files.writeString(folder.resolve("network.yaml"), spec());
        try (NetworkNamespace namespace = new NetworkNamespace();
                Wan wan = Wan.betweenLocalNodes(namespace, OCEAN, List.of(PORTS))) {
            Timenet timenet = new Timenet(folder, namespace);
            try {
                timenet.run("up", spec.toString(), "--port-base=" + PORTS.base()).succeeded();
                for (Duration outage : OUTAGES) {
                    awaitFullMeshInTime(namespace);
                    timeRecovery(outage, wan, timenet, namespace);
                }
                assertThat(lateRecoveries).as("later than %s", RECOVERY_LIMIT).isEmpty();
            } catch (AssertionError | RuntimeException failure) {
                FailureReports.write("LongOutagesTest", timenet, failure);
                throw failure;
            } finally {
                timenet.down();
            }
        }
    }

    private static String spec() {
        return """
        apiVersion: time-coin.io/v1alpha1
        kind: TimeNetwork
        metadata: {name: testnet}
        spec:
          image: time-node:1.8.0
          chain: {network: Testnet, blockInterval: %ds}
          masternodes: [{name: free, tier: Free, replicas: %d}]
        """
                .formatted(INTERVAL.toSeconds(), MASTERNODES);
    }

    private static void awaitFullMeshInTime(NetworkNamespace namespace) {
        for (int slot = 0; slot < MASTERNODES; slot++) {
            int node = slot;
            Eventually.await(
                    "all peers and no overdue block at masternode " + node,
                    () -> {
                        NodeStatus status = status(namespace, node);
                        return status.peers().size() == MASTERNODES - 1 && Node.hasBlockWithin(status, INTERVAL);
                    });
        }
    }

    /** Both times are upper bounds: the first includes a poll, and the second the start of the faucet's JVM. */
    private void timeRecovery(Duration outage, Wan wan, Timenet timenet, NetworkNamespace namespace)
            throws InterruptedException {
        Address payee = Address.of(MasternodeKey.generate().publicKey(), NetworkType.TESTNET);
        wan.setOutage(true);
        // This waits for nothing: the length of the outage is the test's input.
        Thread.sleep(outage);
        NodeStatus halted = status(namespace, 0);
        assertThat(Node.hasBlockWithin(halted, INTERVAL)).as("blocks in an outage").isFalse();
        wan.setOutage(false);
        long restored = System.nanoTime();

        Runnable block =
                () -> {
                    Eventually.await("a block", () -> status(namespace, 0).chain().height() > halted.chain().height());
                    judge("a block", outage, restored);
                };
        Runnable payment =
                () -> {
                    timenet.run("faucet", payee.toString(), "1").succeeded();
                    judge("a final payment", outage, restored);
                };
        Command.atOnce(List.of(block, payment));
    }

    /** Fails the test only at its end, so that every outage has its figures. */
    private synchronized void judge(String what, Duration outage, long restored) {
        Duration took = Duration.ofNanos(System.nanoTime() - restored);
        String figure = "%s came %d ms after an outage of %d s".formatted(what, took.toMillis(), outage.toSeconds());
        System.out.println(figure);
        if (took.compareTo(RECOVERY_LIMIT) > 0) {
            lateRecoveries.add(figure);
        }
    }

    private static NodeStatus status(NetworkNamespace namespace, int slot) {
        List<String> curl = List.of("curl", "-fsS", PORTS.rpcUri(slot) + "/status");
        return StatusCodec.parse(Command.run(namespace.inside(curl)));
    }
}
