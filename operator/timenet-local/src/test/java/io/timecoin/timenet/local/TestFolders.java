package io.timecoin.timenet.local;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.timenet.local.process.NodeProcesses;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.NodeFolder;
import java.time.Instant;
import java.util.Map;

/** Acts on the directory of a local network in place of its supervisor. */
public final class TestFolders {
    private TestFolders() {}

    /** Writes the state that a completed rollout leaves in a prepared network's directory. */
    public static void leaveAsRolledOut(NetworkFolder network, TimeNetwork wanted) {
        Revision revision = Revision.of(wanted.getSpec());
        for (NodeFolder node : network.nodes()) {
            node.assign(node.assignment().orElseThrow().withRevision(revision.id()));
        }
        network.setStatus(
                TimeNetworkStatus.builder()
                        .stable(new StableRevision(revision.id(), revision.image(), Map.of()))
                        .build());
    }

    public static void killAll(NetworkFolder network) {
        network.nodes().forEach(NodeProcesses::kill);
        network.nodes().forEach(node -> NodeProcesses.stopAndWait(node, Instant.now()));
    }
}
