package io.timecoin.timenet.local.supervisor;

import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.operator.platform.Masternodes;
import io.timecoin.timenet.state.NodeFolder;
import java.util.List;
import java.util.stream.Stream;

/** A masternode to poll: it is in the spec, or was started earlier and still has a slot. */
record NodeSlot(String name, String pool, Tier tier) {
    /** Lists the spec's masternodes in order, followed by the others. */
    static List<NodeSlot> of(TimeNetworkSpec spec, List<NodeFolder> nodes) {
        List<NodeSlot> wanted =
                Masternodes.of(spec).stream()
                        .map(one -> new NodeSlot(one.name(), one.pool().name(), one.pool().tier()))
                        .toList();
        List<String> names = wanted.stream().map(NodeSlot::name).toList();
        Stream<NodeSlot> others =
                nodes.stream()
                        .filter(node -> !names.contains(node.name()))
                        .filter(NodeSlot::wasStarted)
                        .flatMap(node ->
                                node.assignment().stream()
                                        .map(place -> new NodeSlot(node.name(), place.pool(), place.tier())));
        return Stream.concat(wanted.stream(), others).toList();
    }

    private static boolean wasStarted(NodeFolder node) {
        return node.process().isPresent() || node.assignment().filter(place -> !place.revision().isEmpty()).isPresent();
    }
}
