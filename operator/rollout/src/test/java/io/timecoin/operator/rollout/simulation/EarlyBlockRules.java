package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.EarlySlots;
import io.timecoin.operator.rollout.reconcile.Action;
import java.time.Instant;
import java.util.List;

/**
 * Checks that blocks come early only where they may, and that a rollback stays possible until one has come on schedule.
 */
final class EarlyBlockRules {
    private EarlyBlockRules() {}

    /** Checks actions that are about to be carried out. */
    static void check(Scenario scenario, List<Action> actions) {
        FakeNetwork network = scenario.network;
        if (actions.stream().anyMatch(Action.RequestBlock.class::isInstance)) {
            assertThat(scenario.spec().rollout().gates().blocks().early())
                    .as("blocks.early at a request")
                    .isNotEqualTo(false);
            assertThat(network.interval())
                    .as("the block interval at a request")
                    .isGreaterThanOrEqualTo(EarlySlots.SHORTEST_INTERVAL);
            assertThat(network.nodes())
                    .as("the nodes at a request")
                    .noneMatch(node -> !node.opensEarly && node.isSynced(network.now()));
            assertThat(network.nodes())
                    .as("the mempools at a request")
                    .noneMatch(node -> node.isBacklogged && network.isLive(node.name));
        }
        for (Action action : actions) {
            if (action instanceof Action.RequestBlock request) {
                Instant slot =
                        network.nextSlot()
                                .plus(network.interval().multipliedBy(request.height() - network.height() - 1));
                assertThat(slot)
                        .as("the slot of %s", request)
                        .isBeforeOrEqualTo(network.now().plus(network.interval().multipliedBy(2)));
            }
            if (action instanceof Action.FinalizeUpgrade) {
                assertThat(network.cameEarly()).as("whether the last block came early at %s", action).isFalse();
            }
        }
    }
}
