package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.SeatsStatus;
import io.timecoin.crds.v1alpha1.status.StandbyStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.forecast.ChangePlan;
import io.timecoin.operator.rollout.forecast.Forecast;
import io.timecoin.operator.rollout.forecast.StoredObservation;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.EventReason;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Under rule set 3, a registration creates a standby, which votes once a quorum endorses it. */
class SeatingTest {
    private static final Duration A_WHILE = Duration.ofSeconds(40);
    private static final String GUEST = "guest/";

    @Test
    void aSingleOwnerOnlyChangesReplicasAndIsScaledOnceTheNewcomerVotes() {
        Scenario scenario = seated(4);
        scenario.network.seats.stalled = true;

        scenario.scale(0, 5).run(A_WHILE);

        assertThat(condition(scenario.status(), "Scaled"))
                .isEqualTo("False Scaling: waiting for a block that seats gold-4");
        assertThat(chain(scenario.status()).registered()).isEqualTo(5);
        assertThat(chain(scenario.status()).quorum()).isEqualTo(3);

        scenario.network.seats.stalled = false;
        scenario.run(A_WHILE);

        assertThat(condition(scenario.status(), "Scaled")).startsWith("True");
        assertThat(condition(scenario.status(), "Seated")).endsWith("holds 5 of 5 seats");
        assertThat(scenario.eventMessages(EventReason.MASTERNODE_SEATED))
                .singleElement()
                .asString()
                .startsWith("gold-4");
    }

    @Test
    void twoMasternodesThatJoinFourAreScaledWithoutEndorsementAndBothOwnersSeeWhatIsMissing() {
        Scenario host = seated(4);
        Guest guest = new Guest(host, 2);

        guest.run(Duration.ofMinutes(2));

        assertThat(condition(guest.operator.status(), "Scaled")).startsWith("True");
        assertThat(condition(guest.operator.status(), "Ready")).startsWith("True");
        assertThat(condition(guest.operator.status(), "Seated"))
                .startsWith("False EndorsementMissing: no seat for gold-0, gold-1")
                .contains("3 of the other owners' voters: gold-0 (id-gold-)")
                .endsWith("timenet endorse id-guest/gold-0 id-guest/gold-1");
        assertThat(seats(guest.operator.status()).held()).isZero();
        assertThat(condition(host.status(), "Seated")).endsWith("holds 4 of 4 seats");
        assertThat(seats(host.status()).unendorsed()).isEqualTo(2);

        host.network.seats.endorse("", GUEST + "gold-0");
        guest.run(A_WHILE);

        assertThat(chain(guest.operator.status()).members()).isEqualTo(5);
        assertThat(condition(guest.operator.status(), "Seated"))
                .contains("no seat for gold-1:", "3 of the other owners' voters");
    }

    @Test
    void anOwnerOfStandbysUpgradesThemWithoutAnyBudget() {
        Scenario host = seated(4);
        Guest guest = new Guest(host, 2);
        guest.run(Duration.ofMinutes(2));
        host.network.stop("gold-0");

        guest.spec = Networks.withImage(guest.spec, "time-node:1.0.1");
        host.network.define(Revision.of(guest.spec), Behaviour.GOOD);
        guest.run(Duration.ofMinutes(1));

        assertThat(guest.operator.status().image()).isEqualTo("time-node:1.0.1");
        assertThat(host.network.missedSlots()).isZero();
    }

    /** A standby that the chain may seat at any time counts as a further voter. */
    @ParameterizedTest
    @CsvSource({"true, gold-0 gold-4 gold-5", "false, gold-0"})
    void standbysAddNothingToTheBudgetOfARollout(boolean areSeatsFrozen, String firstWave) {
        Scenario scenario = withStandbys(2);
        if (areSeatsFrozen) {
            scenario.network.seats.frozenUntil.put("gold-1", "fewer locks");
        }

        scenario.upgrade("time-node:1.0.1", Behaviour.GOOD).runUntilWave(1);
        assertThat(scenario.rollout().upgrading()).containsExactlyInAnyOrder(firstWave.split(" "));

        scenario.runUntil(RolloutStep.COMPLETE);
        assertThat(scenario.network.missedSlots()).isZero();
        assertThat(scenario.operator.violations()).isEmpty();
        assertThat(condition(scenario.status(), "BlocksAdvancing")).startsWith("True AsExpected");
    }

    @Test
    void aStandbyThatSendsNoHeartbeatFailsItsWave() {
        Scenario scenario = withStandbys(1);
        scenario.network.seats.unheard.add("gold-4");

        scenario.upgrade("time-node:1.0.1", Behaviour.GOOD).run(A_WHILE);

        assertThat(scenario.rollout().waitingFor())
                .isEqualTo("blocks: no voter received a heartbeat of standby gold-4 since its start");
    }

    @Test
    void aPlanFromTheStoredStatusDoesNotRegisterStandbysAgain() {
        Scenario scenario = withStandbys(2);
        TimeNetwork stored = scenario.resource();
        stored.setStatus(scenario.status());

        ChangePlan plan =
                Forecast.of(
                        stored,
                        StoredObservation.of(stored, stored, scenario.network.now()),
                        scenario.status(),
                        scenario.network.now(),
                        false);

        assertThat(plan.hasChanges()).isFalse();
    }

    @Test
    void anUnseatedVoterIsReportedAndScaledDoesNotWaitForItsReturn() {
        Scenario scenario = seated(5);

        scenario.network.unseat("gold-2");
        scenario.run(A_WHILE);

        assertThat(condition(scenario.status(), "Scaled")).startsWith("True");
        assertThat(condition(scenario.status(), "Seated")).startsWith("False Unseated");
        assertThat(scenario.eventMessages(EventReason.MASTERNODE_UNSEATED)).hasSize(1);
    }

    @Test
    void threeSeatsTolerateNoFaultyVoter() {
        assertThat(condition(seated(3).status(), "FaultTolerant")).startsWith("False TooFewSeats").contains("f = 0");
    }

    @Test
    void aVoterThatSupportsNoChangeOfSeatsIsReportedWithItsReason() {
        Scenario scenario = seated(4);

        scenario.network.seats.frozenUntil.put("gold-2", "fewer locks");
        scenario.run(A_WHILE);

        assertThat(condition(scenario.status(), "FaultTolerant"))
                .isEqualTo("False SeatsFrozen: no voter can be replaced; every change of seats waits for fewer locks");
    }

    @Test
    void aDeadFourthVoterKeepsItsSeatAndIsReported() {
        Scenario scenario = seated(4);
        assertThat(condition(scenario.status(), "FaultTolerant")).endsWith("4 seats tolerate 1 faulty voter");

        scenario.network.breakHost("gold-3", true);
        scenario.run(A_WHILE.plusMinutes(3));

        assertThat(condition(scenario.status(), "FaultTolerant"))
                .startsWith("False AbsentVoterSeated: absent but still seated: gold-3");
    }

    @Test
    void aFloodOfRegistrationsPushesNoEndorsedStandbyOutOfTheStatus() {
        Scenario scenario = seated(4);
        for (int i = 100; i < 180; i++) {
            scenario.network.prepare("flood/free-" + i, "free", Tier.FREE, Optional.empty());
            scenario.network.seats.standbys.add("flood/free-" + i);
        }
        TimeNetworkSpec endorsing =
                Networks.edit(scenario.spec(), spec -> spec.putArray("endorse").add("id-flood/free-179"));

        scenario.apply(endorsing, Behaviour.GOOD).tick();

        assertThat(seats(scenario.status()).standbys()).isEqualTo(80);
        assertThat(seats(scenario.status()).waiting())
                .hasSize(50)
                .first()
                .extracting(StandbyStatus::nodeId)
                .isEqualTo("id-flood/free-179");
    }

    @Test
    void nodesWithoutSeatsGiveNoSeatConditions() {
        TimeNetworkStatus status = Scenario.admitting(gold(3)).status();

        assertThat(status.conditions()).extracting(Condition::getType).doesNotContain("Seated", "FaultTolerant");
        assertThat(chain(status).seats()).isNull();
        assertThat(chain(status).registered()).isEqualTo(3);
    }

    private static TimeNetworkSpec gold(int masternodes) {
        return Networks.edit(
                Networks.gold(masternodes), spec -> spec.withObject("/chain").put("admission", "Collateral"));
    }

    private static Scenario seated(int voters) {
        Scenario scenario = Scenario.admitting(gold(voters));
        scenario.network.seats.byMotion = true;
        return scenario.run(Duration.ofSeconds(2));
    }

    private static Scenario withStandbys(int standbys) {
        Scenario scenario = seated(4);
        scenario.network.seats.stalled = true;
        return scenario.scale(0, 4 + standbys).run(A_WHILE);
    }

    private static ChainStatus chain(TimeNetworkStatus status) {
        return Objects.requireNonNull(status.chain());
    }

    private static SeatsStatus seats(TimeNetworkStatus status) {
        return Objects.requireNonNull(chain(status).seats());
    }

    private static String condition(TimeNetworkStatus status, String type) {
        return status.conditions().stream()
                .filter(one -> one.getType().equals(type))
                .map(one -> "%s %s: %s".formatted(one.getStatus(), one.getReason(), one.getMessage()))
                .findFirst()
                .orElseThrow();
    }

    /** A second owner who joins the chain of a scenario. */
    private static final class Guest {
        private final Scenario host;
        private final FakeOperator operator;
        private TimeNetworkSpec spec;

        Guest(Scenario host, int masternodes) {
            this.host = host;
            operator = new FakeOperator(host.network, GUEST);
            spec =
                    Networks.edit(
                            gold(masternodes),
                            tree ->
                                    tree.withObject("/chain/join")
                                            .put("genesisHash", "genesis")
                                            .putObject("trusted")
                                            .put("height", 0)
                                            .put("hash", "block-0"));
            host.network.define(Revision.of(spec), Behaviour.GOOD);
            for (int i = 0; i < masternodes; i++) {
                host.network.prepare(GUEST + "gold-" + i, "gold", Tier.GOLD, Optional.empty());
            }
        }

        void run(Duration time) {
            for (long second = 0; second < time.toSeconds(); second++) {
                operator.step(Networks.resource(spec));
                host.tick();
            }
        }
    }
}
