package io.timecoin.node.app.command;

import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.app.config.DataDirCheck;
import io.timecoin.node.app.config.NodeConfig;
import io.timecoin.node.app.config.NodeRole;
import io.timecoin.node.app.config.NodeSetup;
import io.timecoin.node.app.config.SetupFiles;
import io.timecoin.node.app.runtime.GenesisBootstrap;
import io.timecoin.node.app.runtime.LiveLogLevel;
import io.timecoin.node.app.runtime.Node;
import io.timecoin.node.app.runtime.NodeRunner;
import io.timecoin.node.app.runtime.StartupLog;
import io.timecoin.node.app.runtime.SystemClock;
import io.timecoin.node.log.LogConfigurator;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code time-node run}: runs the node until it is stopped. */
@Command(
        name = "run",
        description = "Run the node. On SIGTERM or Ctrl-C, it stops once the quorum can tolerate it.",
        mixinStandardHelpOptions = true)
public final class RunCommand implements Callable<Integer> {
    /** Time allowed for connections to close gracefully; all important state is always on disk. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /**
     * The time without a call after which a Pod counts as removed from its Services. Kubernetes starts that removal
     * with the signal; kube-proxy needs a second or two, and longer on a busy cluster.
     */
    private static final Duration DRAIN_QUIET = Duration.ofSeconds(3);

    /**
     * Together with {@link #CLOSE_TIMEOUT}, this fits the 30 seconds that a Pod's grace period adds to the stop
     * timeout.
     */
    private static final Duration MAX_DRAIN = Duration.ofSeconds(15);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration DNS_POLL_INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger("node");

    @Mixin private ConfigOptions options = new ConfigOptions();

    @Override
    public Integer call() throws Exception {
        return run(options.readSettings());
    }

    /** Runs the node until it is stopped, and returns the exit code. */
    public static int run(NodeConfig config) throws Exception {
        DataDirCheck.require(config);
        StartupLog.configure(config.log());
        LogConfigurator.stopBlocking();
        try (LiveLogLevel _ = new LiveLogLevel(config)) {
            return runUntilStopped(config);
        } finally {
            LogConfigurator.flush();
        }
    }

    private static int runUntilStopped(NodeConfig config) throws Exception {
        config.warnings().forEach(LOG::warn);
        awaitGenesis(config);
        SetupFiles files = SetupFiles.read(config);
        files.warnings().forEach(LOG::warn);
        NodeSetup setup = NodeSetup.of(config, files);
        CountDownLatch closed = new CountDownLatch(1);
        try {
            NodeRunner node = new NodeRunner(setup, new SystemClock());
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(node, setup, closed), "stop"));
            if (node.start()) {
                new StopNowMarker(config.dataDir()).delete();
                node.run();
            }
        } finally {
            closed.countDown();
        }
        return NodeExitCode.STOPPED;
    }

    /** Until the genesis is known there is nothing to close, so a signal exits at once. */
    private static void awaitGenesis(NodeConfig config) throws Exception {
        Thread stop = new Thread(() -> halt(NodeExitCode.STOPPED), "stop");
        Runtime.getRuntime().addShutdownHook(stop);
        try {
            GenesisBootstrap.ensure(config, new SystemClock());
        } finally {
            Runtime.getRuntime().removeShutdownHook(stop);
        }
    }

    /** The shutdown hook. It halts the JVM, which would otherwise exit non-zero after a signal. */
    private static void stop(NodeRunner node, NodeSetup setup, CountDownLatch closed) {
        if (closed.getCount() == 0) {
            return;
        }
        NodeConfig config = setup.config();
        try {
            Optional<Node> serving = node.node();
            if (setup.role() == NodeRole.POD && serving.isPresent()) {
                serving.get().drain(DRAIN_QUIET, MAX_DRAIN);
            }
            node.requestShutdown(config.stopTimeout());
            boolean clean = awaitExit(node, config, closed);
            halt(clean ? NodeExitCode.STOPPED : NodeExitCode.FAILED);
        } catch (InterruptedException e) {
            halt(NodeExitCode.FAILED);
        }
    }

    private static void halt(int exitCode) {
        LogConfigurator.flush();
        Runtime.getRuntime().halt(exitCode);
    }

    /** Waits for the node to exit; false on timeout. {@code stop --now} or a deleted network shortens the wait. */
    private static boolean awaitExit(NodeRunner node, NodeConfig config, CountDownLatch closed)
            throws InterruptedException {
        StopNowMarker now = new StopNowMarker(config.dataDir());
        AtomicBoolean deleted = new AtomicBoolean();
        Thread.ofVirtual()
                .name("deleted-network")
                .start(() -> awaitDeletion(new NetworkDeletionDetector(config.peers()), deleted));
        Duration left = config.stopTimeout().plus(CLOSE_TIMEOUT);
        boolean cutShort = false;
        while (left.isPositive()) {
            if (!cutShort && (deleted.get() || now.exists())) {
                cutShort = true;
                left = CLOSE_TIMEOUT;
                node.requestShutdown(Duration.ZERO);
            }
            if (closed.await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                return true;
            }
            left = left.minus(POLL_INTERVAL);
        }
        return false;
    }

    /** Polls until the network is deleted. Has its own thread, because lookups can block for long if DNS is down. */
    private static void awaitDeletion(NetworkDeletionDetector network, AtomicBoolean deleted) {
        try {
            while (!network.isDeleted()) {
                Thread.sleep(DNS_POLL_INTERVAL);
            }
            LOG.info("no peer name resolves: the network was deleted; stopping immediately");
            deleted.set(true);
        } catch (ConfigException e) {
            LOG.warn("cannot determine whether the network was deleted: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
