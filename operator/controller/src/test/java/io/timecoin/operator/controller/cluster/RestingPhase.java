package io.timecoin.operator.controller.cluster;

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
    static final String YAML =
            TestCluster.YAML.replace("progressDeadline: 1m", "progressDeadline: 1h");

    private static final String HELD = with("1.1.0", "canary: 1\n    promotion: Manual");

    void enter(TestCluster cluster) {
        switch (this) {
            case IDLE -> cluster.apply(YAML, Behaviour.GOOD);
            case WAVE -> cluster.apply(YAML.replace(":1.0.0", ":missing"), Behaviour.GOOD);
            case HOLD -> cluster.apply(HELD, Behaviour.GOOD);
            case PAUSED ->
                    cluster.apply(
                            HELD.replace("canary: 1", "canary: 1\n    paused: true"),
                            Behaviour.GOOD);
            case ROLLED_BACK ->
                    cluster.apply(with("1.2.0", "onFailure: Rollback"), Behaviour.WRONG_NETWORK);
            case FAILED ->
                    cluster.apply(with("1.3.0", "onFailure: Pause"), Behaviour.WRONG_NETWORK);
            case HIBERNATED -> cluster.apply(HELD + "  hibernated: true\n", Behaviour.GOOD);
        }
        await(cluster);
    }

    void await(TestCluster cluster) {
        switch (this) {
            case IDLE -> cluster.awaitCondition("RolloutComplete", "AsExpected");
            case WAVE ->
                    cluster.await(
                            "in a wave",
                            status ->
                                    status.rollout() != null
                                            && String.valueOf(status.rollout().waitingFor())
                                                    .contains("ImagePullBackOff"));
            case HOLD -> cluster.awaitCondition("RolloutComplete", "AwaitingPromotion");
            case PAUSED -> cluster.awaitCondition("RolloutComplete", "Paused");
            case ROLLED_BACK -> cluster.awaitCondition("RolloutComplete", "RolledBack");
            case FAILED -> cluster.awaitCondition("Degraded", "Paused");
            case HIBERNATED ->
                    cluster.await("hibernated", status -> status.phase() == Phase.HIBERNATED);
        }
    }

    private static String with(String version, String rollout) {
        return YAML.replace("1.0.0", version)
                .replace("rollout:\n", "rollout:\n    " + rollout + "\n");
    }
}
