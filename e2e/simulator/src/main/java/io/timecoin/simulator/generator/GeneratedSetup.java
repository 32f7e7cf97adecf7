package io.timecoin.simulator.generator;

import io.timecoin.node.finality.api.Capacity;
import io.timecoin.node.rules.RuleSettings;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** Configures the nodes of a generated run as its seed decides, also those that are added later. */
public final class GeneratedSetup {
    /** Shares of a core. */
    private static final List<Double> SPEEDS = List.of(1.0, 0.3, 0.1);

    /** Uptimes after which a node agrees to the next rule set. With the longer ones, it activates amid the faults. */
    private static final List<Integer> AGREE_AFTER_SECONDS = List.of(0, 0, 0, 8, 20);

    /** The range of the lowest shrunk budget: three to ten payments. */
    private static final int MIN_BUDGET_BYTES = 1_000;

    private static final int MAX_BUDGET_BYTES = 3_000;

    /** The highest shrunk budget is at most this many times the lowest. */
    private static final int MAX_BUDGET_GROWTH = 3;

    private final VirtualNetwork network;
    private final Random random;
    private final double speed;
    private final Capacity capacity;
    private final Optional<RuleSettings> rules;

    public GeneratedSetup(VirtualNetwork network, Random random, Set<Feature> features) {
        this.network = network;
        this.random = random;
        network.conditions().useCodec();
        this.speed = any(SPEEDS);
        this.capacity = features.contains(Feature.OVERLOAD) ? shrunkCapacity() : Capacity.DEFAULT;
        this.rules =
                features.contains(Feature.RULE_SET_3)
                        ? Optional.of(RuleSettings.agreeingAfter(Duration.ofSeconds(any(AGREE_AFTER_SECONDS))))
                        : Optional.empty();
    }

    /** The mempool holds as many of the largest blocks as a real one. */
    private Capacity shrunkCapacity() {
        Capacity real = Capacity.DEFAULT;
        long lowest = random.nextInt(MIN_BUDGET_BYTES, MAX_BUDGET_BYTES);
        long highest = lowest * (1 + random.nextInt(MAX_BUDGET_GROWTH));
        return new Capacity(
                lowest,
                highest,
                Math.toIntExact(real.mempoolTransactions() * highest / real.maxBlockBytes()),
                real.mempoolBytes() * highest / real.maxBlockBytes());
    }

    public Capacity capacity() {
        return capacity;
    }

    public void configure(VirtualNode node) {
        node.config().varyScheduling(random);
        node.config().configure(capacity);
        rules.ifPresent(node.config()::configure);
        node.cpu().runAt(speed);
    }

    /** Adds a stopped node, which accepts the recoveries that the first node has accepted. */
    public VirtualNode add(String name) {
        VirtualNode node = network.add(name);
        configure(node);
        node.config().configure(network.node(0).config().sync());
        return node;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
