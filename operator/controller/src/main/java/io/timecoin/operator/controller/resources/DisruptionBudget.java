package io.timecoin.operator.controller.resources;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import java.util.List;

/** Builds the budgets that stop drains from evicting the quorum or every RPC node. No Pod may match two budgets. */
public final class DisruptionBudget {
    private DisruptionBudget() {}

    /**
     * Builds the masternodes' budget. A Pod that is not ready may be evicted only while the budget is met, because a
     * voter can sign blocks without being ready.
     *
     * @param leastPods {@code minAvailable}; a percentage would be miscounted while a one-replica set has no Pod
     */
    public static PodDisruptionBudget of(TimeNetwork network, int leastPods) {
        return budget(network, network.getMetadata().getName(), "NotIn", leastPods);
    }

    /** Builds the budget for tier None: half of the nodes, and at least one, may be evicted, so drains can finish. */
    public static PodDisruptionBudget ofRpcNodes(TimeNetwork network, int nodes) {
        String name = Names.of(network).rpcOnlyService();
        return evictingUnready(budget(network, name, "In", Math.max(0, nodes - Math.max(1, nodes / 2))));
    }

    /** Returns a copy that always allows the eviction of a Pod that is not ready. */
    public static PodDisruptionBudget evictingUnready(PodDisruptionBudget budget) {
        return budget.edit().editSpec().withUnhealthyPodEvictionPolicy("AlwaysAllow").endSpec().build();
    }

    /** Returns a copy that neither counts nor protects the Pods of these masternodes. */
    public static PodDisruptionBudget without(PodDisruptionBudget budget, List<String> masternodes) {
        return masternodes.isEmpty()
                ? budget
                : budget.edit()
                        .editSpec()
                        .editSelector()
                        .addNewMatchExpression()
                        .withKey(Labels.MASTERNODE)
                        .withOperator("NotIn")
                        .withValues(masternodes)
                        .endMatchExpression()
                        .endSelector()
                        .endSpec()
                        .build();
    }

    /**
     * Returns a copy that allows no eviction, not even of a Pod that is not ready, from a network of this many nodes.
     */
    public static PodDisruptionBudget allowingNone(PodDisruptionBudget budget, int nodes) {
        return budget.edit()
                .editSpec()
                .withMinAvailable(new IntOrString(nodes))
                .withUnhealthyPodEvictionPolicy("IfHealthyBudget")
                .endSpec()
                .build();
    }

    private static PodDisruptionBudget budget(TimeNetwork network, String name, String tierOperator, int leastPods) {

        return new PodDisruptionBudgetBuilder()
                .withMetadata(Metadata.owned(network, name))
                .withNewSpec()
                .withMinAvailable(new IntOrString(leastPods))
                .withUnhealthyPodEvictionPolicy("IfHealthyBudget")
                .withNewSelector()
                .withMatchLabels(Labels.selectingPods(network.getMetadata().getName()))
                .addNewMatchExpression()
                .withKey(Labels.TIER)
                .withOperator(tierOperator)
                .withValues(Labels.text(Tier.NONE))
                .endMatchExpression()
                .endSelector()
                .endSpec()
                .build();
    }
}
