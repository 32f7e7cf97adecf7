package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.status.MemberState;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.status.StatusCodec;
import io.timecoin.operator.rollout.Decision;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.Rollout;
import io.timecoin.operator.rollout.network.Health;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Observation;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.reconcile.RolloutEvent;
import io.timecoin.operator.rollout.status.UnhealthyConditions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** How the status reflects nodes that report a halt, a lost quorum or a flapping peer. */
class NodeReportsTest {
    private static final String UNKNOWN_RULES = "the chain follows rules 9";

    private final Scenario scenario = Scenario.running(Networks.spec(Networks.FOUR));

    @Test
    void haltedNodeIsReportedAndNeedsManualAction() throws IOException {
        TimeNetworkStatus status =
                decideWhere("gold-0", "{'synced': false, 'halted': '" + UNKNOWN_RULES + "'}").status();

        assertThat(state(status, "gold-0")).isEqualTo(MemberState.HALTED);
        assertThat(UnhealthyConditions.of(status))
                .extracting(Condition::getType, Condition::getMessage)
                .containsExactly(tuple("Degraded", "gold-0 has halted: " + UNKNOWN_RULES));
    }

    @Test
    void aNodeThatRebuildsIsDownWithItsProgress() {
        scenario.network.breakHost("gold-0", true);
        scenario.run(Duration.ofMinutes(1));

        Decision decision = decideWhere("gold-0", new Health.Starting("35 % of the rebuild", Optional.empty()));

        assertThat(UnhealthyConditions.of(decision.status()))
                .extracting(Condition::getType, Condition::getMessage)
                .contains(tuple("Degraded", "down: gold-0 (starting: 35 % of the rebuild)"));
        assertThat(decision.events()).as("progress is no news").isEmpty();
    }

    @Test
    void aNodeAtTheHeadOfAHaltedChainIsNotSyncing() throws IOException {
        String unready = "{'readiness': {'ready': false, 'reason': 'lacks peers'}}";
        assertThat(state(decideWhere("gold-0", unready).status(), "gold-0")).isEqualTo(MemberState.NOT_READY);

        scenario.network.breakHost("silver-0", true);
        scenario.network.breakHost("bronze-0", true);
        scenario.run(Duration.ofMinutes(1));

        assertThat(state(decideWhere("gold-0", unready).status(), "gold-0")).isEqualTo(MemberState.CHAIN_HALTED);
        assertThat(state(decideWhere("gold-0", "{'synced': false}").status(), "gold-0")).isEqualTo(MemberState.SYNCING);
    }

    @Test
    void aPeerThatFlapsIsNamedInAConditionAndAnEvent() throws IOException {
        Decision decision = decideWhere("gold-0", "{'flappingPeers': [{'address': '198.51.100.7:24100', 'drops': 3}]}");

        assertThat(UnhealthyConditions.of(decision.status()))
                .singleElement()
                .satisfies(trouble -> {
                    assertThat(trouble.getReason()).isEqualTo("PeerFlapping");
                    assertThat(trouble.getMessage())
                            .contains("198.51.100.7:24100", "connection lost")
                            .doesNotContain("reference node");
                });
        assertThat(decision.events()).extracting(RolloutEvent::reason).containsExactly(EventReason.PEER_FLAPPING);
    }

    @Test
    void onlyAPeerThatIsAReferenceNodeIsCalledOne() throws IOException {
        Decision decision =
                decideWhere(
                        "gold-0", "{'flappingPeers': [{'address': 'new:1'}, {'address': 'old:1', 'reference': true}]}");

        assertThat(UnhealthyConditions.of(decision.status()))
                .singleElement()
                .satisfies(trouble ->
                        assertThat(trouble.getMessage())
                                .contains("new:1", "a reference node (old:1) accepts only one"));
    }

    private static @Nullable MemberState state(TimeNetworkStatus status, String name) {
        return status.members().stream().filter(one -> one.pod().equals(name)).findFirst().orElseThrow().state();
    }

    /** The decision if this masternode's status had these fields, given as JSON with single quotes. */
    private Decision decideWhere(String name, String fields) throws IOException {
        Health.Answered answer = (Health.Answered) scenario.network.observe(name).health();
        JsonMapper json = new JsonMapper();
        ObjectNode status = (ObjectNode) StatusCodec.toTree(answer.status());
        status.setAll((ObjectNode) json.readTree(fields.replace('\'', '"')));
        return decideWhere(name, Health.fromResponse(status.toString(), answer.takenAt(), answer.instance()));
    }

    private Decision decideWhere(String name, Health health) {
        Observation seen = scenario.network.observe();
        Masternode one = scenario.network.observe(name);
        Masternode changed =
                new Masternode(
                        name,
                        one.pool(),
                        one.tier(),
                        one.assigned(),
                        one.instance(),
                        one.container(),
                        one.ready(),
                        one.zone(),
                        health);
        List<Masternode> all =
                seen.masternodes().stream().map(other -> other.name().equals(name) ? changed : other).toList();
        return Rollout.decide(
                scenario.resource(),
                new Observation(all, seen.registrations(), seen.at()),
                scenario.status(),
                scenario.network.now());
    }
}
