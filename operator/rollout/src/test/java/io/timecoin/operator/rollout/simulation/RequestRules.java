package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.operator.rollout.reconcile.Action;
import java.util.List;

/**
 * Checks that blocks are requested only where they may be, and that a rollback stays possible through the probation.
 */
final class RequestRules {
    private RequestRules() {}

    /** Checks actions that are about to be carried out. */
    static void check(Scenario scenario, Ledger ledger, List<Action> actions) {
        if (actions.stream().anyMatch(Action.RequestBlock.class::isInstance)) {
            assertThat(scenario.spec().rollout().gates().blocks().early())
                    .as("blocks.early at a request")
                    .isNotEqualTo(false);
            assertThat(scenario.network.hasExtraBlocks())
                    .as("whether the chain has extra blocks at a request")
                    .isTrue();
        }
        if (actions.stream().anyMatch(Action.FinalizeUpgrade.class::isInstance)) {
            assertThat(ledger.isOnProbation()).as("whether a new image is on probation as it is finalized").isFalse();
        }
    }
}
