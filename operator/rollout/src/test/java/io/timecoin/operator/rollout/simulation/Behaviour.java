package io.timecoin.operator.rollout.simulation;

/** How an image's nodes behave after they start. */
public enum Behaviour {
    GOOD,
    /** Runs and responds, but its handshakes never complete. */
    CANNOT_HANDSHAKE,
    /** Exits shortly after each start. */
    CRASHES,
    /** Runs, but never responds. */
    HANGS,
    /** Is not a masternode, and serves no status. */
    ANSWERS_SOMETHING_ELSE,
    /** Never catches up. */
    NEVER_SYNCS,
    /** Reports the wrong network type. */
    WRONG_NETWORK,
    /** Reports a version that differs from the image tag. */
    WRONG_VERSION,
    /** Participates normally, but signs nothing. */
    NEVER_SIGNS,
    /** Decides blocks, but approves no payments. */
    NEVER_APPROVES
}
