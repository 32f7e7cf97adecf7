package io.timecoin.operator.rollout.gates;

import org.junit.jupiter.api.Test;

/** When the membership gate passes and fails, and what it reports (rollout-reference.md, Gates). */
class MembershipGateTest extends GateFixture {
    @Test
    void failsIfNodesDisagreeOnTheActiveCount() {
        editStatus(
                "silver-0", status -> status.withObject("/consensus").put("activeMasternodes", 3));

        assertFails("membership: silver-0 counts 3 active masternodes, gold-0 counts 4");
        assertBlames("silver-0", "gold-0");
    }

    @Test
    void failsIfFewerMasternodesAreActiveThanLive() {
        masternodes.forEach(one ->
                editStatus(
                        one.name(),
                        status -> status.withObject("/consensus").put("activeMasternodes", 3)));

        assertFails("membership: gold-0 counts 3 active masternodes, expected 4");
    }
}
