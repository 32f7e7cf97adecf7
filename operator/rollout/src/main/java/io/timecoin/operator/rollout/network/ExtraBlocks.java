package io.timecoin.operator.rollout.network;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.node.chain.Schedule;
import java.time.Duration;
import java.util.Objects;

/** Says whether a chain can have a block between two slots, and how to count such blocks (rollout-reference.md). */
public final class ExtraBlocks {
    /**
     * The blocks that a live voter gets to sign one. They can follow each other within seconds, while a process that
     * has just started is still slow, so this gives it most of a minute.
     */
    public static final int CHANCES = 10;

    private ExtraBlocks() {}

    /** Whether the voters make extra blocks, so that a number of blocks says little about the time. */
    public static boolean exist(TimeNetworkSpec spec, Network network) {
        return Schedule.hasExtraBlocks(network.rulesInForce(), spec.chain().blockInterval().duration());
    }

    /** Whether the operator requests one whenever it lacks a block. */
    public static boolean areRequested(TimeNetworkSpec spec, Network network) {
        return exist(spec, network) && Objects.requireNonNullElse(spec.rollout().gates().blocks().early(), true);
    }

    /** Returns the least time between two blocks of a chain that is on schedule. */
    public static Duration shortestGap(TimeNetworkSpec spec, Network network) {
        return exist(spec, network) ? Schedule.EXTRA_BLOCK_GAP : spec.chain().blockInterval().duration();
    }
}
