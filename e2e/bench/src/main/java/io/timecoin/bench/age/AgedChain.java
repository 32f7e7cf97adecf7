package io.timecoin.bench.age;

import io.timecoin.bench.harness.BenchSandbox;
import io.timecoin.bench.harness.ForgeChain;
import io.timecoin.bench.harness.ForgedPace;
import io.timecoin.bench.harness.NodeVariant;
import io.timecoin.bench.harness.Subprocess;
import io.timecoin.bench.metrics.Cost;
import io.timecoin.cli.CommandException;
import io.timecoin.cli.Poller;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.node.settings.Setting;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.platform.NodeClient;
import io.timecoin.operator.rollout.network.Health;
import io.timecoin.timenet.image.Image;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A forged chain of one length, and the measurements on it.
 *
 * @param steps the steps to measure
 * @param costs receives each measurement as soon as it is taken
 */
public record AgedChain(
        BenchSandbox sandbox,
        Image image,
        int blocks,
        ForgedPace pace,
        Set<AgeStep> steps,
        Map<AgeMeasure, Cost> costs) {
    /** The time that a step may take: this much, and {@link #PATIENCE_PER_BLOCK}. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** Several times what the slowest step, a sync, needs. */
    private static final Duration PATIENCE_PER_BLOCK = Duration.ofMillis(5);

    /** Forges the chain, measures it and deletes it. */
    public void measure() throws Exception {
        announce("forging");
        Files.createDirectory(folder());
        ForgeChain.Signatures signatures =
                steps.stream().anyMatch(AgeStep::verifiesSignatures)
                        ? ForgeChain.Signatures.ALL
                        : ForgeChain.Signatures.NEWEST;
        Subprocess.runJava(sandbox.context(), ForgeChain.class, folder(), blocks, signatures, pace);
        // First, because the voters must decide a block for each slot that has passed since the
        // forging.
        if (steps.stream().anyMatch(AgeStep::needsVoters)) {
            ClientCosts.measure(this);
        }
        NodeCosts.measure(this);
        sandbox.delete(folder());
    }

    Path folder() {
        return sandbox.folder().resolve("chain-" + blocks);
    }

    /** Returns nodes that stop at once, instead of waiting to keep a quorum. */
    NodeVariant variant() {
        return new NodeVariant("aged", image, Map.of(Setting.STOP_TIMEOUT.variable(), "1ms"));
    }

    Duration patience() {
        return PATIENCE.plus(PATIENCE_PER_BLOCK.multipliedBy(blocks));
    }

    void announce(String what) {
        sandbox.progress(blocks + " blocks: " + what);
    }

    /** Polls the node in this slot until its status fulfils the condition. */
    void await(Process node, PortBlock ports, int slot, Duration interval, Predicate<NodeStatus> condition) {
        try (NodeClient client = new NodeClient(sandbox.context().clock())) {
            boolean ended =
                    Poller.until(
                            patience(),
                            interval,
                            () ->
                                    !node.isAlive()
                                            || (client.health(ports.rpcUri(slot), "") instanceof Health.Answered answer
                                                    && condition.test(answer.status())));
            if (!node.isAlive()) {
                throw CommandException.failed("benchmark aborted: a node exited with code " + node.exitValue());
            }
            if (!ended) {
                throw CommandException.failed(
                        "benchmark aborted: a node did not catch up within " + patience().toSeconds() + " s");
            }
        }
    }
}
