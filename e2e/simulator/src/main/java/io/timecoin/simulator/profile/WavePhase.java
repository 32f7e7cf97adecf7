package io.timecoin.simulator.profile;

import io.timecoin.node.status.NodeStatus;
import java.util.Locale;

/** What a wave is waiting for, in the order of its phases. A wave is in the phase of its slowest masternode. */
public enum WavePhase {
    /** The operator or supervisor has yet to act or to poll. It includes the preflight. */
    OBSERVER,
    /** The rollout stops no voter, because a block is due. */
    BLOCK,
    /** An old process is negotiating its shutdown, or exiting. */
    STOPPING,
    /** A new process does not answer yet. */
    STARTING,
    /** A new process lacks a connection to another masternode. */
    CONNECTING,
    /** A new process has all its connections, but is not ready. */
    SYNCING,
    /** All are ready, and a gate did not pass at the last poll. */
    GATES,
    /** The other gates pass, and the wave waits for the first block that voters with the change have signed. */
    FIRST_BLOCK;

    /** Returns the phase of a new process with this status, in a network of this many masternodes. */
    public static WavePhase ofRestarted(NodeStatus status, int masternodes) {
        if (status.peers().size() < masternodes - 1) {
            return CONNECTING;
        }
        return status.readiness().ready() ? GATES : SYNCING;
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
