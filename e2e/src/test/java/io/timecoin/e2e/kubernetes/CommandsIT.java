package io.timecoin.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.e2e.CommandResult;
import io.timecoin.e2e.Load;
import io.timecoin.e2e.Timenet;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of the local platform, with {@code --on}. */
@OnCluster(ClusterLayout.ONE_NODE)
@Order(3)
class CommandsIT {
    private final TestNetwork network;
    private final Timenet timenet;

    CommandsIT(TestCluster cluster, @TempDir Path folder) {
        network = new TestNetwork(cluster);
        timenet = Timenet.forClusters(folder);
    }

    @AfterEach
    void remove() {
        network.remove();
    }

    @Test
    void aNetworkIsBroughtUpSeenUpgradedTakenBackAndTakenDown() {
        assertThat(run("up", timenet.testnet().toString()).succeeded().output())
                .contains("RolloutComplete", "testnet  Running  version 1.2.0", "connections 6/6");
        assertThat(run("ls").succeeded().output()).contains("testnet  Running");

        upgradeUnderLoad();
        assertThat(run("upgrade", "--image", Images.NEXT_NODE).succeeded().output())
                .contains("nothing to do");
        assertThat(status().version()).isEqualTo("1.2.1");
        assertThat(run("up", timenet.testnet().toString(), "-o", "json").succeeded().output())
                .contains(
                        "testnet stays with time-node:1.2.1",
                        "http://testnet-rpc." + network.namespace() + ".svc:24101")
                .containsPattern("\"token\" : \"[0-9a-f]{64}\"");

        run("rollback").succeeded();
        assertThat(status().version()).isEqualTo("1.2.0");
        assertThat(run("logs", "gold-0").succeeded().output()).contains("node started");

        CommandResult refused = run("down");
        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.output()).contains("storage.reclaim is Delete", "--data");
        assertThat(run("down", "--data").succeeded().output()).contains("is down and removed");
        assertThat(run("status").exitCode()).isEqualTo(3);
    }

    private void upgradeUnderLoad() {
        Load.during(
                timenet.start(network.withOptions(Load.arguments(5))),
                () ->
                        assertThat(run("upgrade", "--image", Images.NEXT_NODE).succeeded().output())
                                .contains(
                                        "WaveStarted: wave 1 of 4",
                                        "all masternodes run " + Images.NEXT_NODE));
    }

    private TimeNetworkStatus status() {
        String printed = run("status", "-o", "json").succeeded().output();
        TimeNetwork shown =
                TimeNetworkCodec.parse(
                        printed.substring(printed.indexOf('{'), printed.lastIndexOf('}') + 1));
        TimeNetworkStatus status = Objects.requireNonNull(shown.getStatus());
        assertThat(status.phase()).isEqualTo(Phase.RUNNING);
        return status;
    }

    private CommandResult run(String... arguments) {
        return timenet.run(network.withOptions(arguments));
    }
}
