package io.timecoin.timenet.local.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.Poller;
import io.timecoin.cli.context.Processes;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.PreflightStatus;
import io.timecoin.crds.v1alpha1.status.PreflightStep;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.network.PreflightResult;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.timenet.image.ImageStore;
import io.timecoin.timenet.local.FakeImages;
import io.timecoin.timenet.local.state.NodeProvisioner;
import io.timecoin.timenet.platform.TestNetworks;
import io.timecoin.timenet.state.FreePorts;
import io.timecoin.timenet.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreflightProcessesTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final TimeNetwork HANGING = TestNetworks.withVariable("FAKE_HANG", "always");

    private final NetworkFolder network;
    private final NodeProcesses processes;
    private final PreflightProcesses checks;

    PreflightProcessesTest(@TempDir Path folder) throws IOException {
        network = new NetworkFolder(folder.resolve("a network"));
        ImageStore images = new ImageStore(folder.resolve("images"));
        FakeImages.add(images, "time-node:1.0.0", Map.of(), folder);
        new NodeProvisioner(network, FreePorts.block()).prepare(HANGING);
        processes = new NodeProcesses(network, images, Path.of(System.getProperty("java.home"), "bin", "java"));
        checks = new PreflightProcesses(processes);
    }

    @AfterEach
    void endProcesses() {
        checks.close();
    }

    @Test
    void poolsWithEqualVariablesShareACheckAndOnlyTheMistypedOneFails() {
        TimeNetworkStatus status =
                waitingFor(TestNetworks.withVariable("FAKE_ERROR", "unknown key"), "gold", "silver", "free");

        assertThat(Poller.until(LIMIT, () -> checks.reconcile(status).size() == 3)).isTrue();

        assertThat(checks.reconcile(status))
                .containsEntry("gold", new PreflightResult.Passed())
                .containsEntry("silver", new PreflightResult.Passed())
                .containsEntry("free", new PreflightResult.Failed("unknown key"));
        assertThat(StateFiles.names(network.preflight())).containsExactly("free.log", "gold.log");
    }

    @Test
    void aMissingImageFails() {
        TimeNetworkStatus status = waitingFor(TestNetworks.withImage("time-node:9.9.9"), "gold");

        assertThat(checks.reconcile(status).get("gold"))
                .isInstanceOfSatisfying(
                        PreflightResult.Failed.class,
                        failed -> assertThat(failed.message()).startsWith("there is no image time-node:9.9.9"));
    }

    @Test
    void aCheckThatHangsDelaysNoReconcileAndIsKilledWhenNoRolloutWaitsForIt() {
        TimeNetworkStatus status = waitingFor(HANGING, "free");
        assertThat(checks.reconcile(status)).isEmpty();
        ProcessHandle check = runningCheck();
        assertThat(checks.reconcile(status)).isEmpty();
        assertThat(runningCheck()).isEqualTo(check);

        assertThat(checks.reconcile(TimeNetworkStatus.builder().build())).isEmpty();

        assertThat(check.onExit()).succeedsWithin(LIMIT);
        assertThat(network.preflight()).doesNotExist();
    }

    @Test
    void theNextSupervisorReplacesTheChecksOfAKilledOne() {
        TimeNetworkStatus status = waitingFor(HANGING, "free");
        assertThat(checks.reconcile(status)).isEmpty();
        ProcessHandle orphan = runningCheck();

        try (PreflightProcesses successor = new PreflightProcesses(processes)) {
            assertThat(successor.reconcile(status)).isEmpty();

            assertThat(orphan.onExit()).succeedsWithin(LIMIT);
            assertThat(runningCheck()).isNotEqualTo(orphan);
        }
    }

    private ProcessHandle runningCheck() {
        assertThat(Poller.until(LIMIT, () -> !Processes.runningFrom(network.preflight()).isEmpty())).isTrue();
        return Processes.runningFrom(network.preflight()).getFirst();
    }

    private TimeNetworkStatus waitingFor(TimeNetwork wanted, String... pools) {
        new RevisionStore(network).store(wanted.getSpec());
        Revision revision = Revision.of(wanted.getSpec());
        PreflightStatus preflight =
                new PreflightStatus(PreflightStep.RUNNING, List.of(pools), Instant.EPOCH, null, null);
        return TimeNetworkStatus.builder()
                .rollout(
                        RolloutStatus.builder(revision.id(), revision.image(), RolloutStep.UPGRADING, Instant.EPOCH)
                                .preflight(preflight)
                                .build())
                .build();
    }
}
