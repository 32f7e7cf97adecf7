package io.timecoin.timenet.recovery;

import io.timecoin.api.NodeAccess;
import io.timecoin.cli.CommandException;
import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.settings.Setting;
import io.timecoin.timenet.platform.RunningNodes;
import java.util.List;
import java.util.Map;

/**
 * Nodes that no TimeNetwork manages. A survivor accepts a record by signing it, so nothing has to be configured first.
 */
public record UnmanagedNodes(List<NodeAccess> access) implements RecoveryTarget {

    public UnmanagedNodes {
        access = List.copyOf(access);
    }

    @Override
    public RunningNodes nodes() {
        return this::access;
    }

    @Override
    public List<String> stoppedAmong(Map<NodeId, String> voters) {
        return List.of();
    }

    @Override
    public void upgrade(String image, Map<NodeId, String> lost) {
        throw CommandException.badInput("--image is for a TimeNetwork: upgrade the package of hand-run nodes yourself");
    }

    @Override
    public void accept(RecoveryId id, Map<NodeId, String> lost) {}

    @Override
    public List<String> nextSteps(RecoveryId id) {
        return List.of(
                "Add the ID to "
                        + Setting.RECOVERIES.key()
                        + " of every node of the chain. Nodes that did not sign need it to follow the chain; survivors need it to restore a backup.");
    }
}
