package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.forecast.ChangePlan;
import io.timecoin.operator.rollout.forecast.Forecast;
import io.timecoin.operator.rollout.forecast.StoredObservation;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.status.ConditionType;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Two owners run masternodes with the same names on one chain. Each has an operator that knows only its own
 * masternodes.
 */
class TwoOwnersTest {
    private static final Instant START = Instant.parse("2026-11-01T00:00:00Z");
    private static final String ANNA = "anna/";
    private static final String BERT = "bert/";

    private final FakeNetwork network = new FakeNetwork(START, Duration.ofSeconds(2));
    private final FakeOperator annas = new FakeOperator(network, ANNA);
    private final FakeOperator berts = new FakeOperator(network, BERT);
    private TimeNetworkSpec annaWants = Networks.gold(1);
    private TimeNetworkSpec bertWants = Networks.gold(1);

    @ParameterizedTest
    @CsvSource({"3, 3", "1, 6", "1, 3"})
    void bothRollOutAtOnceAndTheChainNeverLacksQuorum(int annaHas, int bertHas) {
        run(annaHas, bertHas);

        annaWants = Networks.withImage(annaWants, "time-node:1.0.1");
        bertWants = Networks.withImage(bertWants, "time-node:1.0.2");
        network.define(Revision.of(annaWants), Behaviour.GOOD);
        network.define(Revision.of(bertWants), Behaviour.GOOD);
        runUntilBothAre(RolloutStep.COMPLETE);

        assertNothingMissed();
    }

    @Test
    void aNetworkWithoutALiveNodeIsNotReadyOnTheQuorumOfOthers() {
        run(1, 6);
        annaWants = Networks.withImage(annaWants, "time-node:1.0.1");
        network.define(Revision.of(annaWants), Behaviour.NEVER_SYNCS);

        run(Duration.ofSeconds(30));

        Condition ready = ConditionType.READY.findIn(annas.status()).orElseThrow();
        assertThat(ready.getStatus()).isEqualTo("False");
        assertThat(ready.getMessage()).startsWith("no node of this network is live; quorum: 6 of 7");
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("simulation.seeds", 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void restartsOfOtherOwnersDelayARolloutButNeverRollItBack(long seed) {
        Random random = new Random(seed);
        int bertHas = 2 + random.nextInt(5);
        run(2 + random.nextInt(5), bertHas);

        annaWants =
                Networks.withRollout(
                        Networks.withImage(annaWants, "time-node:1.0.1"),
                        rollout -> rollout.put("progressDeadline", "20s"));
        network.define(Revision.of(annaWants), Behaviour.GOOD);
        for (int second = 0; second < 90; second++) {
            if (random.nextInt(6) == 0) {
                String name = BERT + "gold-" + random.nextInt(bertHas);
                network.assign(name, network.revisionOf(name));
            }
            tick();
        }
        runUntilBothAre(RolloutStep.COMPLETE);

        assertThat(annas.status().history()).hasSize(2);
        assertNothingMissed();
    }

    @Test
    void rolloutWaitsForLostVotersOfOtherOwnersAndNamesThem() {
        run(3, 3);
        network.stop(BERT + "gold-0");
        network.stop(BERT + "gold-1");

        annaWants =
                Networks.withRollout(
                        Networks.withImage(annaWants, "time-node:1.0.1"),
                        rollout -> rollout.put("progressDeadline", "20s"));
        network.define(Revision.of(annaWants), Behaviour.GOOD);
        run(Duration.ofMinutes(5));

        assertThat(rollout(annas).step()).isEqualTo(RolloutStep.UPGRADING);
        assertThat(rollout(annas).waitingFor())
                .isEqualTo(
                        "quorum: 4 of 6 masternodes live, needs 4; gold-0 of another owner (down), gold-1 of another owner (down); ask their owners to bring them back");
        assertNothingMissed();
    }

    @ParameterizedTest
    @CsvSource({
        "1, CANNOT_HANDSHAKE",
        "3, HANGS",
        "1, NEVER_SYNCS",
        "2, CRASHES",
        "2, WRONG_NETWORK",
        "2, NEVER_SIGNS",
        "3, NEVER_SIGNS"
    })
    void ownDefectIsDetectedWhileOtherOwnersRestart(int annaHas, Behaviour defect) {
        run(annaHas, 4);

        annaWants =
                Networks.withRollout(
                        Networks.withImage(annaWants, "time-node:1.0.1"),
                        rollout -> rollout.put("progressDeadline", "1m"));
        network.define(Revision.of(annaWants), defect);
        bertWants = Networks.withImage(bertWants, "time-node:1.0.2");
        network.define(Revision.of(bertWants), Behaviour.GOOD);
        runUntil(RolloutStep.ROLLED_BACK, RolloutStep.COMPLETE);

        assertNothingMissed();
    }

    @ParameterizedTest
    @CsvSource({"0, 3", "2, 1"})
    void planFromTheStatusCountsTheMasternodesOfAllOwners(int othersDown, int spare) {
        run(3, 7);
        IntStream.range(0, othersDown).forEach(number -> network.stop(BERT + "gold-" + number));
        run(Duration.ofSeconds(5));
        TimeNetwork known = Networks.resource(annaWants);
        known.setStatus(annas.status());
        TimeNetwork wanted = Networks.resource(Networks.withImage(annaWants, "time-node:1.0.1"));

        ChangePlan byStatus =
                Forecast.of(
                        wanted,
                        StoredObservation.of(known, wanted, network.now()),
                        annas.status(),
                        network.now(),
                        false);

        assertThat(byStatus.waves())
                .isEqualTo(
                        Forecast.of(wanted, network.observeThoseOf(ANNA), annas.status(), network.now(), false).waves())
                .first()
                .extracting(ChangePlan.Wave::spare)
                .isEqualTo(spare);
    }

    /** Starts both owners' masternodes, then resets the recorded history. */
    private void run(int annaHas, int bertHas) {
        annaWants = Networks.gold(annaHas);
        bertWants = Networks.gold(bertHas);
        add(ANNA, annaWants);
        add(BERT, bertWants);
        network.define(Revision.of(annaWants), Behaviour.GOOD);
        network.define(Revision.of(bertWants), Behaviour.GOOD);
        network.askBeforeStopping();
        runUntilBothAre(RolloutStep.COMPLETE);
        run(Duration.ofSeconds(20));
        network.forgetMissing();
        assertThat(annas.status().conditions())
                .filteredOn(condition -> condition.getType().equals("PaymentsFinal"))
                .extracting(Condition::getStatus)
                .as("what others approve is not asked")
                .containsExactly("True");
    }

    private void add(String owner, TimeNetworkSpec spec) {
        spec.masternodes()
                .forEach(pool -> {
                    for (int i = 0; i < pool.replicas(); i++) {
                        network.add(owner + pool.name() + "-" + i, pool.name(), pool.tier(), Optional.empty());
                    }
                });
    }

    private void assertNothingMissed() {
        assertThat(network.stepsWithoutQuorum()).isZero();
        assertThat(annas.violations()).isEmpty();
        assertThat(berts.violations()).isEmpty();
    }

    private void runUntilBothAre(RolloutStep step) {
        runUntil(step, step);
    }

    private void runUntil(RolloutStep annasStep, RolloutStep bertsStep) {
        Instant last = network.now().plus(Duration.ofMinutes(15));
        tick();
        while (!isAt(annas, annaWants, annasStep) || !isAt(berts, bertWants, bertsStep)) {
            assertThat(network.now()).as("%s; %s", annas.status().rollout(), berts.status().rollout()).isBefore(last);
            tick();
        }
    }

    private static boolean isAt(FakeOperator operator, TimeNetworkSpec wanted, RolloutStep step) {
        RolloutStatus rollout = rollout(operator);
        return rollout.revision().equals(Revision.of(wanted).id()) && rollout.step() == step;
    }

    private static RolloutStatus rollout(FakeOperator operator) {
        return Optional.ofNullable(operator.status().rollout()).orElseThrow();
    }

    private void run(Duration time) {
        for (long second = 0; second < time.toSeconds(); second++) {
            tick();
        }
    }

    private void tick() {
        annas.step(Networks.resource(annaWants));
        berts.step(Networks.resource(bertWants));
        network.advance(Duration.ofSeconds(1));
    }
}
