package io.timecoin.timenet.local;

import io.timecoin.cli.Poller;
import io.timecoin.cli.context.ChildProcess;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.PortClaim;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.operator.platform.GenesisFile;
import io.timecoin.operator.platform.NodeClient;
import io.timecoin.operator.rollout.network.Health;
import io.timecoin.timenet.image.Image;
import io.timecoin.timenet.image.Training;
import io.timecoin.timenet.local.process.NodeFailure;
import io.timecoin.timenet.local.process.NodeProcesses;
import io.timecoin.timenet.local.process.ProcessStep;
import io.timecoin.timenet.local.state.NodeProvisioner;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Trains a node image's AOT cache by restarting a node of a two-node network, as an upgrade does. The cache, which the
 * JVM writes on exit, then covers startup from stored data, handshakes, consensus and HTTP.
 *
 * @param say prints progress, and the reason if training fails
 */
public record NodeTraining(Path java, Clock clock, Consumer<String> say) implements Training {
    private static final String NETWORK =
            """
            apiVersion: time-coin.io/v1alpha1
            kind: TimeNetwork
            metadata: {name: training}
            spec:
              image: time-node:training
              chain: {network: Testnet, blockInterval: 1s}
              masternodes: [{name: trained, tier: Gold}, {name: partner, tier: Free}]
            """;

    /** Further blocks add nothing to the cache. */
    private static final long BLOCKS = 3;

    /** Startup and {@value #BLOCKS} blocks take seconds, or minutes on a heavily loaded machine. */
    private static final Duration RUN_LIMIT = Duration.ofMinutes(5);

    /** Writing the cache on JVM exit also takes seconds. */
    private static final Duration WRITE_LIMIT = Duration.ofMinutes(5);

    @Override
    public boolean train(Image image) {
        say.accept("training its start, once for this build (about 15 seconds)");
        try {
            Path folder = Files.createTempDirectory("timenet-training-");
            try (PortClaim ports = PortClaim.any(2)) {
                return train(image, new NetworkFolder(folder.resolve("training")), ports.block());
            } finally {
                StateFiles.deleteTree(folder);
            }
        } catch (IOException e) {
            return warnNoCache(String.valueOf(e.getMessage()));
        }
    }

    private boolean train(Image image, NetworkFolder network, PortBlock ports) throws IOException {
        prepare(network, ports);
        NodeFolder trained = network.node("trained-0");
        NodeFolder partner = network.node("partner-0");
        List<String> firstStart = image.command(java, arguments(trained));
        List<String> restart = image.trainingCommand(java, arguments(trained));
        try (Running peer = start(partner, image.command(java, arguments(partner)))) {
            return runFor(1, start(trained, firstStart), peer, ports)
                    && runFor(BLOCKS, start(trained, restart), peer, ports)
                    && (Files.exists(image.cache()) || warnNoCache(NodeFailure.of(trained.log())));
        }
    }

    /** Lets a node commit this many blocks, and stops it. Returns false, after a warning, if either fails. */
    private boolean runFor(long blocks, Running node, Running peer, PortBlock ports) {
        try (node) {
            NavigableSet<Long> heights = new TreeSet<>();
            BooleanSupplier isDone =
                    () -> {
                        height(ports).ifPresent(heights::add);
                        return !heights.isEmpty()
                                && heights.last() - heights.first() >= blocks
                                && isServing(ports);
                    };
            boolean ended =
                    Poller.until(
                            RUN_LIMIT,
                            () -> node.hasExited() || peer.hasExited() || isDone.getAsBoolean());
            if (!ended || node.hasExited() || peer.hasExited()) {
                Running failed = peer.hasExited() ? peer : node;
                return warnNoCache("its nodes produced no blocks: " + NodeFailure.of(failed.log()));
            }
            node.process().toHandle().destroy();
            return Poller.until(WRITE_LIMIT, node::hasExited)
                    || warnNoCache("its node did not exit in time");
        }
    }

    private record Running(Process process, Path log) implements AutoCloseable {
        boolean hasExited() {
            return !process.isAlive();
        }

        @Override
        public void close() {
            process.destroyForcibly();
            Poller.until(ProcessStep.GRACE, this::hasExited);
        }
    }

    private void prepare(NetworkFolder network, PortBlock ports) throws IOException {
        TimeNetwork document = TimeNetworkCodec.parse(NETWORK);
        List<NodeProvisioner.Provisioned> prepared =
                new NodeProvisioner(network, ports).prepare(document);
        StateFiles.writeText(
                network.genesis(),
                GenesisFile.render(
                        document,
                        prepared.stream().map(NodeProvisioner.Provisioned::keyed).toList(),
                        clock.instant()));
    }

    private static List<String> arguments(NodeFolder node) {
        return List.of("run", "--config", node.configuration().toString());
    }

    private static Running start(NodeFolder node, List<String> command) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(node.path().toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(node.log().toFile());
        // A node would refuse variables of other programs, such as TIME_WALLET_PASSPHRASE.
        builder.environment().keySet().retainAll(NodeProcesses.INHERITED);
        return new Running(ChildProcess.start(builder), node.log());
    }

    /** Returns the trained node's height, if it answers. */
    private OptionalLong height(PortBlock ports) {
        try (NodeClient client = new NodeClient(clock)) {
            return client.health(ports.rpcUri(0), "") instanceof Health.Answered answer
                    ? OptionalLong.of(answer.status().chain().height())
                    : OptionalLong.empty();
        }
    }

    /** Polls like the kubelet and Prometheus, so that those code paths are trained too. */
    private boolean isServing(PortBlock ports) {
        try (NodeClient client = new NodeClient(clock)) {
            return !client.text(ports.rpcUri(0), "/health/ready").isEmpty()
                    && !client.text(ports.rpcUri(0), "/metrics").isEmpty();
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean warnNoCache(String reason) {
        say.accept("the image works without a trained cache, but starts slower: " + reason);
        return false;
    }
}
