package io.timecoin.operator.controller.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.operator.rollout.simulation.Behaviour;

/** A phase of a network, reached so that it lasts. */
enum RestingPhase {
    IDLE,
    WAVE,
    HOLD,
    PAUSED,
    ROLLED_BACK,
    FAILED,
    HIBERNATED;

    /** No deadline ends a phase. */
    static final String YAML = TestCluster.YAML.replace("progressDeadline: 1m", "progressDeadline: 1h");

    private static final String HELD = with("1.1.0", "canary: 1\n    promotion: Manual");

    void enter(TestCluster cluster) {
        switch (this) {
            case IDLE -> cluster.apply(YAML, Behaviour.GOOD);
            case WAVE -> cluster.apply(YAML.replace(":1.0.0", ":missing"), Behaviour.GOOD);
            case HOLD -> cluster.apply(HELD, Behaviour.GOOD);
            case PAUSED -> cluster.apply(HELD.replace("canary: 1", "canary: 1\n    paused: true"), Behaviour.GOOD);
            case ROLLED_BACK -> cluster.apply(with("1.2.0", "onFailure: Rollback"), Behaviour.WRONG_NETWORK);
            case FAILED -> cluster.apply(with("1.3.0", "onFailure: Pause"), Behaviour.WRONG_NETWORK);
            case HIBERNATED -> cluster.apply(HELD + "  hibernated: true\n", Behaviour.GOOD);
        }
        await(cluster);
    }

    void await(TestCluster cluster) {
        switch (this) {
            case IDLE -> awaitWhole(cluster, "AsExpected");
            case WAVE ->
                    cluster.await(
                            "in a wave",
                            status ->
                                    status.rollout() != null
                                            && String.valueOf(status.rollout().waitingFor())
                                                    .contains("ImagePullBackOff"));
            case HOLD -> cluster.awaitCondition("RolloutComplete", "AwaitingPromotion");
            case PAUSED -> cluster.awaitCondition("RolloutComplete", "Paused");
            case ROLLED_BACK -> awaitWhole(cluster, "RolledBack");
            case FAILED -> cluster.awaitCondition("Degraded", "Paused");
            case HIBERNATED -> cluster.await("hibernated", status -> status.phase() == Phase.HIBERNATED);
        }
    }

    /**
     * A masternode that still crashes when the next rollout begins gets the change first, and stalls a bad one instead
     * of failing it.
     */
    private static void awaitWhole(TestCluster cluster, String reason) {
        cluster.awaitCondition("RolloutComplete", reason);
        cluster.awaitTrue(
                "with a ready Pod for each StatefulSet",
                () -> cluster.all(StatefulSet.class).stream().allMatch(set -> hasReadyPod(cluster, set)));
        cluster.await(
                "with all masternodes live",
                status ->
                        status.masternodes() != null && status.masternodes().live() == status.masternodes().desired());
    }

    /** The Pod of a deleted StatefulSet of the same name does not count. */
    private static boolean hasReadyPod(TestCluster cluster, StatefulSet set) {
        return cluster.find(Pod.class, set.getMetadata().getName() + "-0")
                .filter(pod -> pod.hasOwnerReferenceFor(set) && !pod.isMarkedForDeletion())
                .filter(StatefulSetController::isReady)
                .isPresent();
    }

    private static String with(String version, String rollout) {
        return YAML.replace("1.0.0", version).replace("rollout:\n", "rollout:\n    " + rollout + "\n");
    }
}
