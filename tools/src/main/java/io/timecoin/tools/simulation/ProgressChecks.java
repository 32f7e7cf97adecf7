package io.timecoin.tools.simulation;

import java.time.Duration;

/**
 * Checks liveness in every run, alongside {@link Invariants}: every node of a healthy network advances within a bounded
 * time after the last fault (consensus.md, Guarantees, guarantee 3).
 */
final class ProgressChecks {
    /** Step timeouts may have grown to eight seconds when a fault ends; the next round or two must then decide. */
    private static final Duration BOUND = Duration.ofSeconds(40);

    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);

    private final VirtualNetwork network;
    private long height;

    /** Consecutive polls at which the network was healthy but its lowest node was late and did not advance. */
    private long still;

    private Duration redialling = Duration.ZERO;

    private ProgressChecks(VirtualNetwork network) {
        this.network = network;
    }

    /** Starts polling the network once per simulated second. */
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
                    "the network is healthy, but %s stays at height %d"
                            .formatted(network.lowest(), height));
        }
        network.after(LOOK_EVERY, this::look);
    }

    /** After a long partition, the next dial may be a full backoff away. Until then the fault lasts for that node. */
    private boolean mayBeRedialling(VirtualNode node) {
        return redialling.compareTo(node.setup().longestDialWait()) < 0
                && node.status().peers().size() < network.members().size() - 1;
    }
}
