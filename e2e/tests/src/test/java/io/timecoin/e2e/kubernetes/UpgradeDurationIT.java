package io.timecoin.e2e.kubernetes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.e2e.Eventually;
import io.timecoin.e2e.PreviousRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Times a good upgrade of four Testnet masternodes with every default, under the previous release and under this one.
 * It replaces the shared operator, so it runs alone, and puts that back.
 */
@OnCluster(ClusterLayout.ONE_NODE)
@ResourceLock(OnCluster.NODES)
@Order(Integer.MAX_VALUE - 2)
@EnabledIfSystemProperty(
        named = "machine.idle",
        matches = "true",
        disabledReason = "it compares times, and needs -Dmachine.idle=true")
class UpgradeDurationIT {
    private static final double MAX_RATIO = 1.1;

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES) // includes the build of the previous release
    void theGatesOfThisReleaseCostAGoodUpgradeLittleTime(TestCluster cluster, @TempDir Path folder) throws IOException {
        String retagged = PreviousRelease.NODE_IMAGE + "-next";
        cluster.load(
                List.of(
                        FaultyReleases.derive(
                                PreviousRelease.require().archives().getFirst(), retagged, List.of(), folder)));

        Duration before;
        TestNetwork previous = new TestNetwork(cluster);
        try {
            new OperatorReleases(cluster, previous).startOnPrevious(previous.yamlWithDefaults(), folder);
            before = timeUpgrade(previous, retagged);
        } finally {
            previous.remove();
            cluster.installOperator(cluster.manifests());
        }
        Eventually.await("the end of the first network", () -> previous.pods().isEmpty());

        Duration now;
        TestNetwork current = new TestNetwork(cluster);
        try {
            current.apply(current.yamlWithDefaults());
            current.awaitComplete();
            now = timeUpgrade(current, Images.NEXT_NODE);
        } finally {
            current.remove();
        }

        double ratio = (double) now.toMillis() / before.toMillis();
        System.out.printf(
                "an upgrade takes %d s with %s, and %d s now: %.2f times as long%n",
                before.toSeconds(), PreviousRelease.VERSION, now.toSeconds(), ratio);
        assertThat(ratio).isLessThanOrEqualTo(MAX_RATIO);
    }

    private static Duration timeUpgrade(TestNetwork network, String image) {
        network.upgradeTo(image);
        RolloutStatus rollout = requireNonNull(network.awaitComplete().rollout());
        assertThat(rollout.image()).isEqualTo(image);
        return Duration.between(rollout.startedAt(), rollout.completedAt());
    }
}
