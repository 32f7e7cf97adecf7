package io.timecoin.operator.rollout.simulation;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.operator.rollout.Networks;

/** Generates the spec with which a {@link Story} begins. */
final class GeneratedSpec {
    /** From this many voters on, the default reserve is one. */
    private static final int VOTERS_WITH_RESERVE = 18;

    /** Above this many masternodes, the status lists only those with a problem. */
    private static final int FULL_LIST_LIMIT = 60;

    private GeneratedSpec() {}

    /** Such a network is slow to simulate, so it has short blocks and wide waves. */
    static TimeNetworkSpec large(Dice dice) {
        return Networks.edit(
                of(dice, FULL_LIST_LIMIT + dice.pick(0, 1, 1, 2)),
                tree -> {
                    tree.withObject("/chain").put("blockInterval", "2s");
                    tree.withObject("/rollout")
                            .put("strategy", "Parallel")
                            .put("maxUnavailable", "Quorum")
                            .put("progressDeadline", "1m");
                });
    }

    static TimeNetworkSpec small(Dice dice) {
        return of(
                dice,
                dice.oneIn(25)
                        ? VOTERS_WITH_RESERVE - 1 + dice.below(3)
                        : dice.pick(3, 4, 4, 4, 4, 4, 5, 5, 6, 6, 7, 7, 8, 9, 10, 11));
    }

    private static TimeNetworkSpec of(Dice dice, int voters) {
        return Networks.edit(
                Networks.spec(Networks.FOUR),
                tree -> {
                    tree.withObject("/chain")
                            .put("admission", "Free")
                            .put("blockInterval", dice.pick("2s", "2s", "2s", "90s", "90s", "10m"));
                    size(dice, tree, voters);
                    rollout(dice, tree.withObject("/rollout"));
                    gates(dice, tree.withObject("/rollout/gates"));
                });
    }

    private static void size(Dice dice, ObjectNode tree, int voters) {
        if (voters < pools(tree).size()) {
            pools(tree).remove(1);
        }
        for (int placed = pools(tree).size(); placed < voters; placed++) {
            ObjectNode pool = pool(tree, dice.below(pools(tree).size()));
            pool.put("replicas", pool.path("replicas").asInt() + 1);
        }
        if (dice.oneIn(4)) {
            pools(tree).addObject().put("name", "rpc").put("tier", "None").put("replicas", 2);
        }
    }

    private static void rollout(Dice dice, ObjectNode rollout) {
        String strategy = dice.oneIn(6) ? dice.pick("OneByOne", "OneByOne", "AllAtOnce") : "Parallel";
        rollout.put("strategy", strategy)
                .put("progressDeadline", dice.pick("1m", "1m", "2m", "10m"))
                .put("onFailure", dice.oneIn(4) ? "Pause" : "Rollback")
                .put("historyLimit", dice.pick(0, 2, 10, 10));
        if (!strategy.equals("AllAtOnce") && dice.oneIn(2)) {
            rollout.put("canary", 1 + dice.below(2))
                    .put("promotion", dice.pick("Manual", "Manual", "Automatic"))
                    .put("soak", dice.pick("0s", "0s", "20s"));
        }
        if (dice.oneIn(4)) {
            rollout.put("reserve", dice.below(3));
        }
        switch (dice.below(8)) {
            case 0 -> rollout.put("maxUnavailable", 1 + dice.below(4));
            case 1 -> rollout.put("maxUnavailable", dice.pick("25%", "100%"));
            default -> {}
        }
    }

    private static void gates(Dice dice, ObjectNode gates) {
        gates.put("samples", 1 + dice.below(2)).withObject("/handshakes").put("stableFor", dice.pick("1s", "4s"));
        gates.withObject("/blocks")
                .put("when", dice.oneIn(4) ? dice.pick("EveryWave", "Final") : "Auto")
                .put("minAdvance", 1 + dice.below(2))
                .put("signedByUpgraded", !dice.oneIn(12));
    }

    static ArrayNode pools(ObjectNode tree) {
        return tree.withArray("/masternodes");
    }

    static ObjectNode pool(ObjectNode tree, int index) {
        return (ObjectNode) pools(tree).get(index);
    }
}
