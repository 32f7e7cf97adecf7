package io.timecoin.operator.rollout.gates;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the state of a rollout asks of the gates, beyond the spec.
 *
 * @param signers the checked voters that must have signed a block, even where heartbeats would do
 * @param seatedAt by name, the height up to which a new voter's signature does not count, because nodes credit a voter
 *     with the block that seated it
 * @param firstBlock the height of the first block that was signed with the change, if it counts towards {@code
 *     minAdvance}
 * @param approvals whether the voters must approve payments even if no node is left to compare them with
 */
public record GateDemands(
        Set<String> signers, Map<String, Long> seatedAt, Optional<Long> firstBlock, boolean approvals) {

    /** Only the spec counts. */
    public static final GateDemands NONE = new GateDemands(Set.of(), Map.of(), Optional.empty(), false);

    public GateDemands {
        signers = Set.copyOf(signers);
        seatedAt = Map.copyOf(seatedAt);
    }
}
