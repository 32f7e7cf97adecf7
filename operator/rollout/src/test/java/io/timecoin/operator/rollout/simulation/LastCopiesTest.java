package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.network.Instance;
import io.timecoin.operator.rollout.network.Masternode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** While the chain exists only on deleted volumes, nothing stops a masternode. */
class LastCopiesTest {
    private static final String ADVICE = "save the chain";

    static Stream<Named<Consumer<ObjectNode>>> edits() {
        return Stream.of(
                Named.of(
                        "an upgrade",
                        tree ->
                                tree.put("image", "time-node:1.1.0")
                                        .withObject("/rollout")
                                        .put("strategy", "AllAtOnce")),
                Named.of("hibernation", tree -> tree.put("hibernated", true)),
                Named.of("a hibernated masternode", tree -> tree.putArray("hibernate").add("gold-0")),
                Named.of("a scale-down", tree -> tree.withObject("/masternodes/3").put("replicas", 0)));
    }

    @ParameterizedTest
    @MethodSource("edits")
    void anEditWaitsUntilAVolumeKeepsTheChain(Consumer<ObjectNode> edit) {
        Scenario scenario = Scenario.admitting(ScalingTest.admitting("Free"));
        List<Optional<Instance>> running = instances(scenario);
        scenario.operator.lastCopies = Optional.of(ADVICE);

        scenario.edit(edit).run(Duration.ofSeconds(30));

        assertThat(instances(scenario)).isEqualTo(running);
        assertThat(FailureTest.condition(scenario, "Stalled").getMessage()).isEqualTo(ADVICE);
        scenario.operator.lastCopies = Optional.empty();
        scenario.runUntil(Duration.ofMinutes(1), _ -> !instances(scenario).equals(running));
        assertThat(scenario.operator.violations()).isEmpty();
    }

    @Test
    void aRolloutInProgressIsSuspendedWithItsDeadline() {
        Scenario scenario =
                Scenario.running(
                        Networks.withRollout(
                                Networks.spec(Networks.FOUR), rollout -> rollout.put("progressDeadline", "30s")));
        scenario.upgrade("time-node:1.1.0", Behaviour.GOOD).runUntilWave(1);
        scenario.operator.lastCopies = Optional.of(ADVICE);

        scenario.run(Duration.ofMinutes(1));

        assertThat(FailureTest.condition(scenario, "RolloutComplete").getReason()).isEqualTo("VolumeLost");
        scenario.operator.lastCopies = Optional.empty();
        scenario.runUntil(RolloutStep.COMPLETE);
        assertThat(scenario.operator.violations()).isEmpty();
    }

    private static List<Optional<Instance>> instances(Scenario scenario) {
        return scenario.network.observe().masternodes().stream().map(Masternode::instance).toList();
    }
}
