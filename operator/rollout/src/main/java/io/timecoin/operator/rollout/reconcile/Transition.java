package io.timecoin.operator.rollout.reconcile;

/** The next move of the rollout state machine, which {@link Rollout} executes. */
public sealed interface Transition {

    /** Waits for the next reconcile. */
    record Wait() implements Transition {}

    /** Evaluates the rollout in its current step. */
    record Evaluate() implements Transition {}

    /** Plans the next wave. */
    record NextWave() implements Transition {}

    /**
     * Enters the final gate, because no wave is left.
     *
     * @param keepSamples whether the last wave checked the whole network, so that its samples count
     */
    record ToFinalGate(boolean keepSamples) implements Transition {}

    /** Completes the rollout or rollback. */
    record Succeed() implements Transition {}

    /**
     * Fails the rollout or rollback.
     *
     * @param cause the gate, the masternode, and the measured and expected values
     * @param onlyUnknown whether no fault is known, and the operator only could not observe the masternodes
     */
    record Fail(Obstacle cause, boolean onlyUnknown) implements Transition {
        public Fail(Obstacle cause) {
            this(cause, false);
        }

        /** A failure that is specific to no masternode. */
        public Fail(String reason) {
            this(Obstacle.of(reason));
        }
    }
}
