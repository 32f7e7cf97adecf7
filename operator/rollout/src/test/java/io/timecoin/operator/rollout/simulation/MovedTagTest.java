package io.timecoin.operator.rollout.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.BuildStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.rollout.Networks;
import io.timecoin.operator.rollout.reconcile.Action;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A masternode that returns with another build under the stable tag goes back to the digest that ran. */
class MovedTagTest {
    private final Scenario scenario = Scenario.running(Networks.gold(4));

    MovedTagTest() {
        scenario.network.names().forEach(name -> pull(name, "ab12cd34"));
        scenario.run(Duration.ofSeconds(2));
    }

    private void pull(String name, String commit) {
        scenario.network.node(name).commit = commit;
        scenario.network.node(name).digest = Optional.of("sha256:" + commit);
    }

    private BuildStatus build() {
        return requireNonNull(requireNonNull(scenario.status().stable()).build());
    }

    private List<String> replaced() {
        return scenario.reconcile().actions().stream()
                .filter(Action.DeleteStuck.class::isInstance)
                .map(Action::masternode)
                .toList();
    }

    @Test
    void thePinIsStoredFirstAndThePodIsReplacedOnlyIfTheQuorumAllows() {
        pull("gold-1", "0e56f789");
        assertThat(replaced()).isEmpty();
        assertThat(build()).isEqualTo(new BuildStatus("ab12cd34", "sha256:ab12cd34", List.of("gold-1")));
        assertThat(replaced()).containsExactly("gold-1");

        scenario.network.breakHost("gold-2", true);
        assertThat(replaced()).isEmpty();
    }

    @Test
    void aRequestedRestartAdoptsTheNewBuild() {
        scenario.network.names().forEach(scenario.network::wantRestart);
        scenario.runUntilWave(1);
        scenario.network.names().forEach(name -> pull(name, "0e56f789"));

        scenario.runUntil(RolloutStep.COMPLETE);

        assertThat(build()).isEqualTo(new BuildStatus("0e56f789", "sha256:0e56f789", List.of()));
    }
}
