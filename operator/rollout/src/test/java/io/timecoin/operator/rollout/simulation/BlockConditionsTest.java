package io.timecoin.operator.rollout.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.Decision;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.Rollout;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.status.UnhealthyConditions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The conditions about blocks and their signers are accurate at every reconcile. */
class BlockConditionsTest {
    private static final TimeNetworkSpec FOUR = Networks.spec(Networks.FOUR);

    @Test
    void blocksAreNotReportedAsAdvancingBeforeTheFirst() {
        Scenario scenario = Scenario.fresh(FOUR);
        List.of("silver-0", "bronze-0", "free-0").forEach(name -> scenario.network.breakHost(name, true));

        for (int second = 0; second < 30; second++) {
            scenario.tick();
            assertThat(FailureTest.condition(scenario, "BlocksAdvancing").getStatus()).isNotEqualTo("True");
        }
    }

    /** A joiner's first rollout may finish while its nodes are still connecting to the other owners' masternodes. */
    @Test
    void aQuorumThatWasLackingSinceTheStartIsNotRegained() {
        Scenario scenario = Scenario.running(FOUR);
        TimeNetworkStatus running = scenario.status();
        ChainStatus chain = requireNonNull(running.chain());
        Instant start = scenario.rollout().startedAt();
        ChainStatus neverMet =
                ChainStatus.ofHead(
                        chain.height(), chain.headHash(), chain.lastBlockTime(), chain.advancedAt(), 4, 3, start, 0);

        Decision decision =
                Rollout.decide(
                        scenario.resource(),
                        scenario.network.observe(),
                        running.toBuilder().chain(neverMet).build(),
                        scenario.network.now());

        assertThat(requireNonNull(decision.status().chain()).quorumLostSince()).isNull();
        assertThat(decision.events()).isEmpty();
    }

    @Test
    void chainAheadOfTheClockReportsUntilWhen() {
        Scenario scenario = Scenario.running(FOUR);
        Instant before = scenario.network.now();
        scenario.network.skewClocks(Duration.ofMinutes(2));
        scenario.run(Duration.ofSeconds(20));
        assertThat(FailureTest.condition(scenario, "BlocksAdvancing").getStatus()).isEqualTo("True");

        scenario.network.skewClocks(Duration.ZERO);
        scenario.run(Duration.ofSeconds(20));

        Condition blocks = FailureTest.condition(scenario, "BlocksAdvancing");
        assertThat(blocks.getReason()).isEqualTo("ChainAheadOfClock");
        assertThat(Instant.parse(blocks.getMessage().replaceAll(".* before |;.*", "")))
                .isBetween(before.plusSeconds(135), before.plusSeconds(145));
        assertThat(FailureTest.condition(scenario, "Degraded").getStatus()).isEqualTo("True");
        scenario.run(Duration.ofMinutes(2));
        assertThat(FailureTest.condition(scenario, "BlocksAdvancing").getStatus()).isEqualTo("True");
    }

    @Test
    void chainReportsItsLagUntilItHasCaughtUp() {
        Scenario scenario = Scenario.running(FOUR);
        scenario.network.names().forEach(scenario.network::stop);
        scenario.tick();
        scenario.network.advance(Duration.ofHours(3));
        scenario.network.names().forEach(scenario.network::start);

        scenario.run(Duration.ofSeconds(20));

        assertThat(UnhealthyConditions.of(scenario.status())).isEmpty();
        assertThat(UnhealthyConditions.warnings(scenario.status()))
                .filteredOn(warning -> warning.getReason().equals("CatchingUp"))
                .singleElement()
                .extracting(Condition::getMessage)
                .asString()
                .contains("behind the clock", "it needs about", "timenet down --data");
        scenario.run(Duration.ofMinutes(6));
        assertThat(FailureTest.condition(scenario, "BlocksAdvancing").getReason()).isEqualTo("AsExpected");
        assertThat(requireNonNull(scenario.status().chain()).catchUp()).isNull();
    }

    /** A new chain's genesis is dated two slots back, and the advice to start afresh would make no sense. */
    @ParameterizedTest
    @CsvSource({"15, AsExpected", "21, CatchingUp"})
    void aSingleOverdueSlotIsNoCatchUp(int minutesBehind, String reason) {
        Scenario scenario = Scenario.running(ObservedRollout.voters(4, "10m"));
        scenario.network.skewClocks(Duration.ofHours(-1));
        scenario.network.advance(Duration.ofMinutes(minutesBehind));

        Decision decision =
                Rollout.decide(
                        scenario.resource(),
                        scenario.network.observe(),
                        scenario.status().toBuilder().chain(null).build(),
                        scenario.network.now());

        assertThat(decision.status().conditions())
                .filteredOn(condition -> condition.getType().equals("BlocksAdvancing"))
                .extracting(Condition::getReason)
                .containsExactly(reason);
    }

    @Test
    void noNodeIsReportedSilentAfterAFullRestart() {
        Scenario scenario = Scenario.running(FOUR);
        scenario.run(Duration.ofMinutes(1));

        scenario.network.names().forEach(scenario.network::start);
        scenario.run(Duration.ofMinutes(1));

        assertThat(scenario.eventMessages(EventReason.MEMBERS_SILENT)).isEmpty();
    }

    @Test
    void nodeThatSignsNothingIsReportedSilentOnceOthersCanTell() {
        Scenario scenario = Scenario.running(FOUR);
        scenario.network.define(Revision.of(FOUR), Behaviour.NEVER_SIGNS);
        scenario.network.start("gold-0");

        scenario.run(Duration.ofMinutes(1));

        assertThat(scenario.eventMessages(EventReason.MEMBERS_SILENT))
                .containsExactly("blocks are advancing, but these live masternodes sign none: gold-0");
    }
}
