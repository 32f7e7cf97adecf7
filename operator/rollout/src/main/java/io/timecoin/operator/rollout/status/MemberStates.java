package io.timecoin.operator.rollout.status;

import io.timecoin.crds.v1alpha1.status.MemberState;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.network.VoterState;
import java.util.Optional;

/** Derives the {@link MemberState} of a masternode, identically on both platforms. */
public final class MemberStates {
    private MemberStates() {}

    /** Returns the masternode's state; empty while it does not respond. */
    public static Optional<MemberState> of(Network network, Masternode masternode) {
        return network.statusOf(masternode).map(status -> of(network, status));
    }

    /** The state as a table shows it. */
    public static String describe(MemberState state) {
        return switch (state) {
            case READY -> "ready";
            case SYNCING -> "syncing";
            case HALTED -> "halted";
            case CHAIN_HALTED -> "chain halted";
            case NOT_READY -> "not ready";
        };
    }

    private static MemberState of(Network network, NodeStatus status) {
        if (status.halted().isPresent()) {
            return MemberState.HALTED;
        }
        if (!status.synced()) {
            return MemberState.SYNCING;
        }
        if (status.counts()) {
            return MemberState.READY;
        }
        boolean isAtHead = status.chain().height() >= network.height() - 1;
        return isAtHead && network.lacksQuorum() && !VoterState.lacksRecord(status)
                ? MemberState.CHAIN_HALTED
                : MemberState.NOT_READY;
    }
}
