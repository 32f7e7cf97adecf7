package io.timecoin.operator.rollout.simulation;

/** A fault of a revision that a node's status shows late, or not as one. The others are each a {@link Behaviour}. */
enum Defect {
    /** Signs blocks, but never proposes one. */
    NEVER_PROPOSES,
    /** Signs one block after each start, and no other. */
    SIGNS_ONCE,
    /** Takes its store for a lost one, and so approves no payments. */
    ABSTAINS,

    /** Approves the probe, and says that it approves payments, but votes for none. */
    IGNORES_PAYMENTS,

    /** Serves no {@code sendrawtransaction}. */
    REFUSES_CLIENTS,
    /** Asks for more than any host has. */
    UNSCHEDULABLE,
    /** Has an image that no host can pull. */
    UNPULLABLE
}
