package io.timecoin.timenet.local.state;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.ReclaimPolicy;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.operator.platform.KeyedMasternode;
import io.timecoin.operator.platform.Masternodes;
import io.timecoin.operator.platform.PeerList;
import io.timecoin.timenet.state.Assignment;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.NodeFolder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Provisions each masternode's slot, key and configuration before its first start. Repeating it keeps existing slots
 * and keys.
 */
public record NodeProvisioner(NetworkFolder network, PortBlock ports) {
    /**
     * A masternode that is ready to start.
     *
     * @param slot its index in the port block
     */
    public record Provisioned(Masternodes.Desired wanted, int slot, PublicKey key) {
        /** Returns the masternode with its key, for the genesis and the peer list. */
        public KeyedMasternode keyed() {
            return new KeyedMasternode(wanted, key);
        }
    }

    /** Provisions all masternodes and writes the peer list, which includes those that are leaving. */
    public List<Provisioned> prepare(TimeNetwork desired) throws IOException {
        List<Provisioned> all = new ArrayList<>();
        for (Masternodes.Desired wanted : Masternodes.of(desired.getSpec())) {
            NodeFolder node = network.node(wanted.name());
            Assignment assignment = ensureAssignment(node, wanted);
            all.add(new Provisioned(wanted, assignment.slot(), KeyFolder.ensure(node)));
            NodeFiles.writeConfiguration(
                    network, desired.getSpec(), node, ports.rpc(assignment.slot()), ports.p2p(assignment.slot()));
        }
        writePeers(desired, network.nodes());
        return List.copyOf(all);
    }

    /**
     * Frees the slot of a masternode that has left and exited. Keeps its key, and its chain data unless the reclaim
     * policy is Delete. Does nothing while another process uses data that is to be deleted.
     */
    public void retire(TimeNetwork desired, NodeFolder left) {
        if (isReclaimed(desired.getSpec(), left) && DataDeletion.tryDelete(left.data(), List.of(left)).isPresent()) {
            return;
        }
        writePeers(desired, network.nodes().stream().filter(node -> !node.name().equals(left.name())).toList());
        left.retire();
    }

    private static boolean isReclaimed(TimeNetworkSpec spec, NodeFolder node) {
        String name = node.assignment().map(Assignment::pool).orElse("");
        return spec.masternodes().stream()
                .filter(pool -> pool.name().equals(name))
                .map(pool -> pool.storage().reclaimOn(spec.chain().network()))
                .anyMatch(ReclaimPolicy.DELETE::equals);
    }

    private void writePeers(TimeNetwork desired, List<NodeFolder> nodes) {
        List<PeerList.Entry> entries = nodes.stream().flatMap(node -> peer(node).stream()).toList();
        NodeFiles.writeIfChanged(network.peers(), PeerList.render(entries, desired.getSpec().peers()));
    }

    private Optional<PeerList.Entry> peer(NodeFolder node) {

        return node.publicKey()
                .map(PublicKey::fromHex)
                .map(key -> new PeerList.Entry(node.name(), key, NodeFiles.local(ports.p2p(node.slot()))));
    }

    private Assignment ensureAssignment(NodeFolder node, Masternodes.Desired wanted) {
        return node.assignment()
                .orElseGet(() -> {
                    Assignment first =
                            new Assignment(
                                    freeSlot(), wanted.pool().name(), wanted.pool().tier(), wanted.ordinal(), "");
                    node.assign(first);
                    return first;
                });
    }

    private int freeSlot() {
        Set<Integer> taken = network.nodes().stream().map(NodeFolder::slot).collect(Collectors.toSet());
        return IntStream.range(0, PortBlock.MAX_SLOTS)
                .filter(slot -> !taken.contains(slot))
                .findFirst()
                .orElseThrow(() ->
                        CommandException.failed(
                                "the remaining ports are held by departing masternodes; try again when"
                                        + " they are gone"));
    }
}
