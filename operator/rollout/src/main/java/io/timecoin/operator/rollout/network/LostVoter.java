package io.timecoin.operator.rollout.network;

import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.ChainMemberStatus;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.status.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A voter of this network that {@code spec.recovery.lost} names, and that the quorum still counts. */
public record LostVoter(String name, String nodeId) {
    /**
     * Finds them among the voters that a node reports. The platform has lost the node ID along with the key, so a voter
     * is then recognized by its name, which a live voter of another owner may share.
     *
     * @param nameById the own masternodes whose node IDs are known
     */
    static List<LostVoter> seated(List<String> lost, NodeStatus head, Map<String, String> nameById) {
        return lost.stream()
                .distinct()
                .flatMap(name ->
                        head.consensus().members().stream()
                                .filter(voter ->
                                        nameById.containsValue(name)
                                                ? name.equals(nameById.get(voter.nodeId()))
                                                : name.equals(voter.name()) && !isConnected(head, voter.nodeId()))
                                .limit(1)
                                .map(voter -> new LostVoter(name, voter.nodeId())))
                .toList();
    }

    private static boolean isConnected(NodeStatus head, String nodeId) {
        return head.peers().stream().anyMatch(peer -> peer.nodeId().equals(nodeId));
    }

    /** Returns their node IDs by the stored status, for the file from which the other voters learn to unseat them. */
    public static List<String> ids(TimeNetworkSpec spec, @Nullable TimeNetworkStatus status) {
        List<String> lost = spec.recovery() == null ? List.of() : spec.recovery().lost();
        return stored(lost, Optional.ofNullable(status).map(TimeNetworkStatus::chain)).stream()
                .map(LostVoter::nodeId)
                .toList();
    }

    /** Finds them in the stored status, for when no node responds. */
    static List<LostVoter> stored(List<String> lost, Optional<ChainStatus> known) {
        return known.stream()
                .flatMap(chain -> chain.masternodes().stream())
                .filter(ChainMemberStatus::here)
                .flatMap(voter ->
                        lost.stream()
                                .filter(name -> name.equals(voter.name()))
                                .limit(1)
                                .map(name -> new LostVoter(name, voter.nodeId())))
                .toList();
    }
}
