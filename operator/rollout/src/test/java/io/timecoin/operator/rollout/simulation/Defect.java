package io.timecoin.operator.rollout.simulation;

/** A fault of a revision that no node's status shows. The others are each a {@link Behaviour}. */
enum Defect {
    /** Signs blocks, but never proposes one. */
    NEVER_PROPOSES,
    /** Asks for more than any host has. */
    UNSCHEDULABLE,
    /** Has an image that no host can pull. */
    UNPULLABLE
}
