package io.timecoin.timenet.local.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.operator.platform.EndorsementList;
import io.timecoin.operator.platform.LogLevelOverride;
import io.timecoin.operator.platform.PaymentsToForget;
import io.timecoin.timenet.image.ImageStore;
import io.timecoin.timenet.local.FakeImages;
import io.timecoin.timenet.local.TestFolders;
import io.timecoin.timenet.local.process.NodeProcesses;
import io.timecoin.timenet.local.state.NodeProvisioner;
import io.timecoin.timenet.platform.TestNetworks;
import io.timecoin.timenet.state.FreePorts;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Collection;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the supervisor handles a network that has run before. */
class SupervisorTest {
    private final NetworkFolder network;
    private final ImageStore images;
    private final LocalDriver driver;
    private final Supervisor supervisor;
    private final Path folder;

    SupervisorTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        network = new NetworkFolder(folder.resolve("naps"));
        images = new ImageStore(folder.resolve("images"));
        NodeProcesses processes =
                new NodeProcesses(network, images, Path.of(System.getProperty("java.home"), "bin", "java"));
        driver = new LocalDriver(network, processes, FreePorts.block(), Clock.systemUTC());
        supervisor = new Supervisor(network, driver, Clock.systemUTC());
    }

    @BeforeEach
    void leaveANetworkDown() throws IOException {
        FakeImages.add(images, "time-node:1.0.0", Map.of(), folder);
        TimeNetwork wanted = TimeNetworkCodec.parse(TestNetworks.YAML);
        new NodeProvisioner(network, driver.ports()).prepare(wanted);
        TestFolders.leaveAsRolledOut(network, wanted);
    }

    @AfterEach
    void endProcesses() {
        TestFolders.killAll(network);
        driver.close();
    }

    @Test
    void aNetworkThatSleepsHasNoProcessesUntilItIsWoken() {
        want("hibernated: true");
        supervisor.reconcile();

        assertThat(network.status().phase()).isEqualTo(Phase.HIBERNATED);
        assertThat(network.nodes()).noneMatch(node -> node.running().isPresent());

        want("hibernated: false");
        supervisor.reconcile();

        assertThat(network.status().phase()).isEqualTo(Phase.WAKING);
        assertThat(network.nodes()).allMatch(node -> node.running().isPresent());
    }

    @Test
    void aMasternodeThatSleepsHasNoProcessAndTheOthersRun() {
        want("hibernate: [gold-0]");
        supervisor.reconcile();

        assertThat(network.status().hibernated()).containsExactly("gold-0");
        assertThat(network.nodes())
                .filteredOn(node -> node.running().isEmpty())
                .extracting(NodeFolder::name)
                .containsExactly("gold-0");
    }

    @Test
    void aNetworkThatCannotBeObservedShowsNoRememberedHealth() throws IOException {
        want("hibernated: true");
        supervisor.reconcile();
        StableRevision stable = network.status().stable();
        Path key = network.node("gold-0").identity().resolve(NodeFolder.PUBLIC_KEY);
        String intact = Files.readString(key);

        Files.writeString(key, "damaged");
        assertThatThrownBy(supervisor::reconcile).isInstanceOf(IllegalArgumentException.class);

        assertThat(network.status().masternodes()).isNull();
        assertThat(network.status().conditions()).extracting(Condition::getReason).containsOnly("NotObserved");

        Files.writeString(key, intact);
        supervisor.reconcile();

        assertThat(network.status().phase()).isEqualTo(Phase.HIBERNATED);
        assertThat(network.status().stable()).isEqualTo(stable);
    }

    @Test
    void masternodesThatCannotBeStartedForAFailedWriteAreStartedOnceItSucceeds() throws Exception {
        want("hibernated: false");
        // Like a full disk, a folder in the place of a file makes the write fail.
        Path obstacle = network.node("bronze-0").path().resolve("starting");
        Files.createDirectories(obstacle);

        supervisor.runOnce();
        assertThat(network.nodes())
                .filteredOn(node -> node.running().isEmpty())
                .extracting(NodeFolder::name)
                .containsExactly("bronze-0");

        Files.delete(obstacle);
        supervisor.reconcile();
        assertThat(network.nodes()).allMatch(node -> node.running().isPresent());
    }

    @Test
    void aDamagedFileDoesNotEndTheSupervisor() throws Exception {
        want("hibernated: true");
        Path record = network.node("gold-0").path().resolve("process.json");
        Files.writeString(record, "damaged");
        supervisor.runOnce();

        Files.delete(record);
        supervisor.reconcile();

        assertThat(network.status().phase()).isEqualTo(Phase.HIBERNATED);
    }

    @Test
    void theLogLevelReachesTheNodesUntilItIsRemoved() {
        Path file = network.peers().resolveSibling(LogLevelOverride.FILE);
        want("hibernated: true\n  logLevel: Debug");

        supervisor.reconcile();
        assertThat(file).hasContent("debug");

        want("hibernated: true");
        supervisor.reconcile();
        assertThat(file).isEmptyFile();
    }

    @Test
    void thePaymentsToForgetReachTheNodesUntilTheyAreWithdrawn() {
        String txid = "ab".repeat(32);
        Path list = network.peers().resolveSibling(PaymentsToForget.FILE);
        want(
                "hibernated: true\n  forgetPayments: [%s]\n  forgetPaymentsBefore: \"2026-11-01T12:00:00Z\""
                        .formatted(txid));

        supervisor.reconcile();
        assertThat(list).hasContent(txid + "\nbefore 2026-11-01T12:00:00Z");

        want("hibernated: true");
        supervisor.reconcile();
        assertThat(list).isEmptyFile();
    }

    @Test
    void endorsesItsOwnMasternodesAndThoseOfTheSpecUntilTheyAreWithdrawn() {
        String guest = "ab".repeat(32);
        Path list = network.peers().resolveSibling(EndorsementList.FILE);
        want("hibernated: true\n  endorse: [%s]".formatted(guest));
        Collection<String> own = driver.observe(network.desired().orElseThrow()).registrations().nodeIds().values();

        supervisor.reconcile();
        assertThat(list).content().contains(own).contains(guest).hasLineCount(network.nodes().size() + 1);

        want("hibernated: true");
        supervisor.reconcile();
        assertThat(list).content().contains(own).doesNotContain(guest);
    }

    private void want(String field) {
        TimeNetwork wanted = TimeNetworkCodec.parse(TestNetworks.YAML.replace("spec:\n", "spec:\n  " + field + "\n"));
        network.setDesired(wanted);
    }
}
