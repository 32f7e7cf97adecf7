package io.timecoin.tools.simulation;

import java.time.Duration;

/**
 * What holds in every run besides {@link Invariants}: a network that nothing ails goes on, every node of it, within a
 * bound after the last fault (consensus.md, Guarantees, guarantee 3).
 */
final class ProgressChecks {
    /** Rounds may have grown to eight seconds for each step; then a fault ends, and the next round or two decide. */
    private static final Duration BOUND = Duration.ofSeconds(40);

    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);

    private final VirtualNetwork network;
    private long height;

    /** Looks in a row at a network that is well and behind its schedule, and of which somebody stood still. */
    private long still;

    private Duration redialling = Duration.ZERO;

    private ProgressChecks(VirtualNetwork network) {
        this.network = network;
    }

    /** Looks at the network from now on, every second of its time. */
    static void watch(VirtualNetwork network) {
        new ProgressChecks(network).look();
    }

    private void look() {
        long before = height;
        height = network.lowest().height();
        boolean fine = !network.isWell() || height > before || height >= network.due();
        if (fine) {
            still = 0;
            redialling = Duration.ZERO;
        } else if (mayBeRedialling(network.lowest())) {
            redialling = redialling.plus(LOOK_EVERY);
        } else {
            still++;
        }
        if (still > BOUND.dividedBy(LOOK_EVERY)) {
            throw new Violation(
                    "nothing ails the network, and %s stays at height %d"
                            .formatted(network.lowest(), height));
        }
        network.after(LOOK_EVERY, this::look);
    }

    /** After a long partition the next dial is up to a whole backoff away. Only then has the fault ended for the node. */
    private boolean mayBeRedialling(VirtualNode node) {
        return redialling.compareTo(node.setup().longestDialWait()) < 0
                && node.status().peers().size() < network.members().size() - 1;
    }
}
