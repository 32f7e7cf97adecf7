package io.timecoin.operator.rollout.simulation;

import io.timecoin.operator.rollout.reconcile.Action;
import io.timecoin.operator.rollout.simulation.FakeRevisions.Template;
import java.util.Optional;

/**
 * An assignment that is about to be carried out.
 *
 * @param from empty if the masternode has not started yet, or was deleted
 * @param wasLive whether it was live when the operator looked
 */
record Restart(Action.Assign action, FakeNode node, Optional<Template> from, Template to, boolean wasLive) {
    String name() {
        return node.name;
    }
}
