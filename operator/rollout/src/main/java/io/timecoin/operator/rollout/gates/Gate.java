package io.timecoin.operator.rollout.gates;

/** A health check that masternodes must pass before the rollout continues. */
@FunctionalInterface
interface Gate {
    Verdict evaluate(GateContext context);
}
