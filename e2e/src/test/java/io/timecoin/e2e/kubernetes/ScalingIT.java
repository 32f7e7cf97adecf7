package io.timecoin.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.e2e.Timenet;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code replicas} of a pool on a whole cluster, while people pay. */
@OnCluster(ClusterKind.SOURCE)
class ScalingIT {
    /** Longer than two masternodes take to join and to leave. */
    private static final String SECONDS = "180";

    private final TestNetwork network;
    private final Timenet timenet;

    ScalingIT(TestCluster cluster, @TempDir Path folder) {
        network = new TestNetwork(cluster);
        timenet = new Timenet(folder);
    }

    @AfterEach
    void remove() {
        network.remove();
    }

    @Test
    void aNetworkGrowsFromFourToSixAndShrinksBackUnderLoadAndLosesNoPayment() {
        network.bringUp();

        Timenet.Answer load =
                timenet.beside(
                        () -> {
                            scaleBronze(3);
                            awaitMembers(6);
                            scaleBronze(1);
                            awaitMembers(4);
                        },
                        "load",
                        "--on",
                        "source",
                        "--namespace",
                        network.namespace(),
                        "--rate",
                        "5",
                        "--seconds",
                        SECONDS);

        assertThat(load.succeeded().output()).containsPattern("lost +0");
        network.await("of four Pods", _ -> network.pods().size() == 4);
        network.assertOneHash();
    }

    private void scaleBronze(int replicas) {
        network.kubectl(
                "patch",
                "tnet",
                "testnet",
                "--type=json",
                "-p",
                "[{\"op\":\"replace\",\"path\":\"/spec/masternodes/2/replicas\",\"value\":%d}]"
                        .formatted(replicas));
    }

    private void awaitMembers(int members) {
        network.await(
                "of %d masternodes".formatted(members),
                status -> members(status) == members && TestNetwork.isTrue(status, "Scaled"));
    }

    private static int members(TimeNetworkStatus status) {
        return Optional.ofNullable(status.chain()).map(ChainStatus::members).orElse(0);
    }
}
