package io.timecoin.operator.rollout.gates;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.operator.rollout.network.Health;
import org.junit.jupiter.api.Test;

/** When the membership gate passes and fails, and what it reports (rollout-reference.md, Gates). */
class MembershipGateTest extends GateFixture {
    @Test
    void failsIfNodesDisagreeOnTheActiveCount() {
        editStatus("silver-0", status -> status.withObject("/consensus").put("activeMasternodes", 3));

        assertFails("membership: silver-0 counts 3 active masternodes, gold-0 counts 4");
        assertBlames("silver-0", "gold-0");
    }

    @Test
    void failsIfFewerMasternodesAreActiveThanLive() {
        masternodes.forEach(
                one -> editStatus(one.name(), status -> status.withObject("/consensus").put("activeMasternodes", 3)));

        assertFails("membership: gold-0 counts 3 active masternodes, expected 4");
    }

    @Test
    void aVoterThatHasJustDiedMayStillBeActiveOnSomeNodes() {
        change("free-0", one -> withHealth(withInstance(one, null), new Health.NotRunning()));
        editStatus("gold-0", status -> status.withObject("/consensus").put("activeMasternodes", 3));
        assertThat(evaluate().passes(GateName.MEMBERSHIP)).isTrue();

        editStatus("silver-0", status -> status.withObject("/consensus").put("activeMasternodes", 2));
        assertFails("membership: silver-0 counts 2 active masternodes, gold-0 counts 3");
    }
}
