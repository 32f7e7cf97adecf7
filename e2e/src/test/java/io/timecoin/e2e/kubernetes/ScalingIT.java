package io.timecoin.e2e.kubernetes;

import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.e2e.Load;
import io.timecoin.e2e.Timenet;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code replicas} of a pool on a whole cluster, while people pay. */
@OnCluster(ClusterLayout.ONE_NODE)
@Order(3)
class ScalingIT {
    private final TestNetwork network;
    private final Timenet timenet;

    ScalingIT(TestCluster cluster, @TempDir Path folder) {
        network = new TestNetwork(cluster);
        timenet = Timenet.forClusters(folder);
    }

    @AfterEach
    void remove() {
        network.remove();
    }

    @Test
    void aNetworkGrowsFromFourToSixAndShrinksBackUnderLoadAndLosesNoPayment() {
        network.bringUp();

        Load.during(
                timenet.start(network.withOptions(Load.arguments(5))),
                () -> {
                    scaleBronze(3);
                    awaitMembers(6);
                    scaleBronze(1);
                    awaitMembers(4);
                });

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
