package io.timecoin.timenet.recovery;

import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.timenet.platform.RunningNodes;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The owner's nodes in a recovery, whether managed by a TimeNetwork or run by hand. */
public interface RecoveryTarget {

    /** Returns the running nodes. The caller must close the result. */
    RunningNodes nodes();

    /**
     * Returns the names of those voters that the owner has stopped with {@code timenet stop}.
     *
     * @param voters the names of voters by node ID
     */
    List<String> stoppedAmong(Map<NodeId, String> voters);

    /**
     * Upgrades the surviving nodes to an image, and waits until they run it.
     *
     * @param lost the names of the lost voters by node ID
     */
    void upgrade(String image, Map<NodeId, String> lost) throws IOException, InterruptedException;

    /**
     * Adds the recovery to the nodes' configuration, and removes the owner's lost voters from it.
     *
     * @param lost the names of the lost voters by node ID
     */
    void accept(RecoveryId id, Map<NodeId, String> lost) throws IOException;

    /** Returns the owner's remaining tasks after a recovery. */
    List<String> nextSteps(RecoveryId id);
}
