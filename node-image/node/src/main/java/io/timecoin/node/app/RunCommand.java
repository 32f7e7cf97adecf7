package io.timecoin.node.app;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code time-node run}: the node, until it is told to stop. */
@Command(
        name = "run",
        description =
                "Run the node. On SIGTERM or Ctrl-C, it stops once the quorum can tolerate it.",
        mixinStandardHelpOptions = true)
final class RunCommand implements Callable<Integer> {
    /** For connections to end cleanly; all that matters is on disk at any moment. */
    private static final Duration CLOSING = Duration.ofSeconds(5);

    /** Kubernetes signals a Pod and removes it from its Services at the same time; kube-proxy needs a second or two for that. */
    private static final Duration ENDPOINT_REMOVAL = Duration.ofSeconds(3);

    /** With {@link #CLOSING}, it fits the grace period of 10 seconds that a Pod has at least. */
    private static final Duration LONGEST_DRAIN = Duration.ofSeconds(5);

    private static final Duration LOOK_EVERY = Duration.ofMillis(200);
    private static final Duration LOOK_UP_EVERY = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger("node");

    @Mixin private ConfigOptions options = new ConfigOptions();

    @Override
    public Integer call() throws Exception {
        return run(options.read());
    }

    /** Runs the node until the process is told to stop. */
    static int run(NodeConfig config) throws Exception {
        StartLog.use(config.log());
        awaitGenesis(config);
        NodeSetup setup = NodeSetup.read(config);
        CountDownLatch closed = new CountDownLatch(1);
        try {
            NodeRun node = NodeRun.start(setup, LoopClock.system());
            new StopNow(config.dataDir()).forget();
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(() -> stop(node, setup, closed), "stop"));
            node.run();
        } finally {
            closed.countDown();
        }
        return NodeExitCode.STOPPED;
    }

    /** Until there is a genesis nothing has to be ended cleanly. */
    private static void awaitGenesis(NodeConfig config) throws Exception {
        Thread stop = new Thread(() -> Runtime.getRuntime().halt(NodeExitCode.STOPPED), "stop");
        Runtime.getRuntime().addShutdownHook(stop);
        try {
            GenesisFetch.ensure(config, LoopClock.system());
        } finally {
            Runtime.getRuntime().removeShutdownHook(stop);
        }
    }

    /** Java ends a process that was signalled with a code of its own; a clean stop is none. */
    private static void stop(NodeRun node, NodeSetup setup, CountDownLatch closed) {
        if (closed.getCount() == 0) {
            return;
        }
        NodeConfig config = setup.config();
        try {
            if (setup.role() == NodeRole.POD) {
                node.node().drain(ENDPOINT_REMOVAL, LONGEST_DRAIN);
            }
            node.tellToStop(config.stopTimeout());
            boolean clean = awaitEnd(node, config, closed);
            Runtime.getRuntime().halt(clean ? NodeExitCode.STOPPED : NodeExitCode.FAILED);
        } catch (InterruptedException e) {
            Runtime.getRuntime().halt(NodeExitCode.FAILED);
        }
    }

    /** False if the node does not end in its time, which somebody may cut short. */
    private static boolean awaitEnd(NodeRun node, NodeConfig config, CountDownLatch closed)
            throws InterruptedException {
        StopNow now = new StopNow(config.dataDir());
        AtomicBoolean deleted = new AtomicBoolean();
        Thread.ofVirtual()
                .name("deleted-network")
                .start(() -> awaitDeletion(new DeletedNetwork(config.peers()), deleted));
        Duration left = config.stopTimeout().plus(CLOSING);
        boolean cutShort = false;
        while (left.isPositive()) {
            if (!cutShort && (deleted.get() || now.isAsked())) {
                cutShort = true;
                left = CLOSING;
                node.tellToStop(Duration.ZERO);
            }
            if (closed.await(LOOK_EVERY.toMillis(), TimeUnit.MILLISECONDS)) {
                return true;
            }
            left = left.minus(LOOK_EVERY);
        }
        return false;
    }

    /** Until the process ends. Where nobody answers for names this may wait long for each, and holds up nobody. */
    private static void awaitDeletion(DeletedNetwork network, AtomicBoolean deleted) {
        try {
            while (!network.isOurs()) {
                Thread.sleep(LOOK_UP_EVERY);
            }
            LOG.info("no peer has a name any more: the network was deleted, and nobody waits");
            deleted.set(true);
        } catch (BadConfiguration e) {
            LOG.warn("whether the network was deleted is not known: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
