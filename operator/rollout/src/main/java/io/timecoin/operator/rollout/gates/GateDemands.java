package io.timecoin.operator.rollout.gates;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the state of a rollout asks of the gates, beyond the spec.
 *
 * @param signers the checked voters that have yet to sign a block, even where heartbeats would do
 * @param leaders the upgraded voters of which one has yet to lead a block; empty if none need
 * @param seenAt by name, the height up to which blocks came before the running process, or before its seat
 * @param firstBlock the height of the first block that was signed with the change, if it counts towards {@code
 *     minAdvance}
 * @param approvals whether the voters must approve payments even if no node is left to compare them with
 * @param supportedRelease whether the nodes must run a supported release. A network may keep the image that it has
 */
public record GateDemands(
        Set<String> signers,
        Set<String> leaders,
        Map<String, Long> seenAt,
        Optional<Long> firstBlock,
        boolean approvals,
        boolean supportedRelease,
        ClientDemands clients) {

    /** Returns the demands of gates for which only the spec counts. */
    public static GateDemands none(Map<String, Long> seenAt) {
        return new GateDemands(Set.of(), Set.of(), seenAt, Optional.empty(), false, false, ClientDemands.NONE);
    }

    public GateDemands {
        signers = Set.copyOf(signers);
        leaders = Set.copyOf(leaders);
        seenAt = Map.copyOf(seenAt);
    }
}
