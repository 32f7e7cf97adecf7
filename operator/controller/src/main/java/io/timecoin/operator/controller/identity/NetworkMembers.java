package io.timecoin.operator.controller.identity;

import io.timecoin.node.chain.Genesis;
import io.timecoin.operator.controller.resources.MasternodeIdentity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Holds a network's genesis and masternodes. Masternodes are ordered by their pool's position in the spec, then by
 * ordinal.
 *
 * @param genesis empty for a joined chain until a node has supplied it
 * @param chain the genesis hash in hex
 * @param masternodes those that are in the spec or still exist
 * @param former removed masternodes whose keys are retained; they may still be registered on the chain
 */
public record NetworkMembers(
        Optional<Genesis> genesis,
        String chain,
        List<MasternodeIdentity> masternodes,
        List<MasternodeIdentity> former) {
    public NetworkMembers {
        masternodes = List.copyOf(masternodes);
        former = List.copyOf(former);
    }

    /** All masternodes that have a key. */
    public List<MasternodeIdentity> all() {
        return Stream.of(masternodes, former).flatMap(List::stream).toList();
    }
}
