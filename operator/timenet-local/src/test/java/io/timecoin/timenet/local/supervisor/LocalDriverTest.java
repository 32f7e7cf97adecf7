package io.timecoin.timenet.local.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.api.file.UnusedKeyMark;
import io.timecoin.cli.Poller;
import io.timecoin.cli.context.ProcessRecord;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.status.HibernationStatus;
import io.timecoin.crds.v1alpha1.status.HibernationStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.operator.rollout.network.ContainerState;
import io.timecoin.operator.rollout.network.Health;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.RegistrationBlocker;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.Action;
import io.timecoin.timenet.image.ImageStore;
import io.timecoin.timenet.local.FakeImages;
import io.timecoin.timenet.local.TestFolders;
import io.timecoin.timenet.local.process.NodeProcesses;
import io.timecoin.timenet.local.process.RevisionStore;
import io.timecoin.timenet.local.process.RevisionTemplate;
import io.timecoin.timenet.local.state.NodeProvisioner;
import io.timecoin.timenet.platform.ManifestLoader;
import io.timecoin.timenet.platform.TestNetworks;
import io.timecoin.timenet.state.FreePorts;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalDriverTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final NetworkFolder network;
    private final ImageStore images;
    private final LocalDriver driver;
    private final TimeNetwork first;
    private final TimeNetwork second;
    private final Path scratch;

    LocalDriverTest(@TempDir Path folder) throws IOException {
        scratch = folder;
        network = new NetworkFolder(folder.resolve("a network"));
        images = new ImageStore(folder.resolve("images"));
        driver =
                new LocalDriver(
                        network,
                        new NodeProcesses(network, images, Path.of(System.getProperty("java.home"), "bin", "java")),
                        FreePorts.block(),
                        Clock.systemUTC());
        first = TestNetworks.withImage("time-node:1.0.0");
        second = TestNetworks.withImage("time-node:1.0.1");
    }

    @BeforeEach
    void prepare() throws IOException {
        FakeImages.add(images, "time-node:1.0.0", Map.of(), scratch);
        FakeImages.add(images, "time-node:1.0.1", Map.of(), scratch);
        new NodeProvisioner(network, driver.ports()).prepare(first);
        driver.persistRevision(first);
        driver.persistRevision(second);
    }

    @AfterEach
    void endProcesses() {
        TestFolders.killAll(network);
        driver.close();
    }

    @Test
    void masternodesThatWereNeverStartedAreSeenWithoutRevisionAndInstance() {
        Masternode gold = look("gold-0");

        assertThat(gold.assigned()).isEmpty();
        assertThat(gold.instance()).isEmpty();
        assertThat(gold.health()).isEqualTo(new Health.NotRunning());
        assertThat(driver.observe(first).masternodes())
                .extracting(Masternode::name)
                .containsExactly("gold-0", "silver-0", "bronze-0", "free-0");
    }

    @Test
    void anAssignedMasternodeComesUpAndAnswersForItself() {
        String revision = assign("gold-0", first);

        Masternode gold = await("gold-0", Masternode::ready);

        assertThat(gold.assigned()).contains(revision);
        assertThat(gold.runs(revision)).isTrue();
        assertThat(gold.container()).isEqualTo(new ContainerState.Running());
        assertThat(gold.status().map(NodeStatus::version)).contains("1.0.0");
        assertThat(gold.status().map(NodeStatus::name)).contains("gold-0");
    }

    /** The fake node ignores the mark, as one of 1.7.0 does. */
    @Test
    void aKeyIsMarkedUnusedUntilANodeRunsWithItAndNeverAgain() throws IOException {
        assertThat(isUnused("gold-0")).isTrue();

        assign("gold-0", first);
        await("gold-0", Masternode::ready);
        new NodeProvisioner(network, driver.ports()).prepare(first);

        assertThat(isUnused("gold-0")).isFalse();
        assertThat(isUnused("silver-0")).isTrue();
    }

    private boolean isUnused(String name) throws IOException {
        return new UnusedKeyMark(network.node(name).key()).isValid(network.node(name).publicKey().orElseThrow());
    }

    @Test
    void anotherRevisionReplacesTheProcessAndNotTheKey() {
        assign("gold-0", first);
        await("gold-0", Masternode::ready);
        Optional<String> key = network.node("gold-0").publicKey();

        String revision = assign("gold-0", second);
        Masternode gold = await("gold-0", node -> node.runs(revision) && node.ready());

        assertThat(gold.status().map(NodeStatus::version)).contains("1.0.1");
        assertThat(network.node("gold-0").publicKey()).isEqualTo(key);
    }

    @Test
    void aNetworkThatSleepsHasNoProcessAndRunsAsBeforeOnceItIsWoken() throws IOException {
        String revision = assign("gold-0", first);
        Files.createDirectories(network.node("gold-0").data());
        await("gold-0", Masternode::ready);
        network.node("silver-0").setStopped(true);

        driver.reconcileHibernation(status(HibernationStep.STOPPING));
        driver.act(new Action.Terminate("gold-0"));
        assertThat(network.node("gold-0").stopNow()).exists();
        Masternode asleep = await("gold-0", node -> node.instance().isEmpty());
        assertThat(asleep.container()).isEqualTo(new ContainerState.Stopped("hibernated"));
        assertThat(asleep.assigned()).contains(revision);

        driver.reconcileHibernation(status(HibernationStep.WAKING));
        assertThat(await("gold-0", Masternode::ready).runs(revision)).isTrue();
        assertThat(look("silver-0").container()).isEqualTo(new ContainerState.Stopped("stopped by timenet stop", true));
    }

    private static TimeNetworkStatus status(HibernationStep step) {
        return TimeNetworkStatus.builder().hibernation(new HibernationStatus(step, Instant.EPOCH)).build();
    }

    @Test
    void whoIsToGoAtOnceIsToldSoAndItsSuccessorIsNot() throws IOException {
        assign("gold-0", first);
        Files.createDirectories(network.node("gold-0").data());
        await("gold-0", Masternode::ready);
        Path told = network.node("gold-0").stopNow();
        String revision = RevisionTemplate.of(second.getSpec()).id();

        driver.act(new Action.Assign("gold-0", revision, true, false));
        assertThat(told).exists();

        await("gold-0", node -> node.runs(revision) && node.ready());
        assertThat(told).doesNotExist();
    }

    @Test
    void aKilledMasternodeComesBackAtItsOwnRevision() {
        String revision = assign("gold-0", first);
        String instance = id(await("gold-0", Masternode::ready));

        assertThat(NodeProcesses.kill(network.node("gold-0"))).isTrue();
        Masternode gold = await("gold-0", node -> node.ready() && !id(node).equals(instance));

        assertThat(gold.runs(revision)).isTrue();
    }

    @Test
    void aStoppedMasternodeStaysDownUntilARevisionIsAssigned() {
        assign("gold-0", first);
        await("gold-0", Masternode::ready);
        NodeFolder node = network.node("gold-0");

        node.setStopped(true);
        Masternode down = await("gold-0", seen -> seen.container() instanceof ContainerState.Stopped);
        assign("gold-0", second);

        assertThat(down.instance()).isEmpty();
        assertThat(await("gold-0", Masternode::ready).status().map(NodeStatus::version)).contains("1.0.1");
    }

    @Test
    void aMasternodeThatIsWantedNoMoreIsSeenUntilItIsRemovedAndKeepsItsKey() throws IOException {
        assign("free-0", first);
        await("free-0", Masternode::ready);
        TimeNetwork fewer = TestNetworks.without("free");
        network.setDesired(fewer);
        assertThat(driver.observe(fewer).masternodes())
                .extracting(Masternode::name)
                .containsExactly("gold-0", "silver-0", "bronze-0", "free-0");

        boolean removed =
                Poller.until(
                        LIMIT,
                        () -> {
                            driver.act(new Action.Remove("free-0"));
                            driver.converge();
                            return driver.observe(fewer).masternodes().size() == 3;
                        });

        assertThat(removed).isTrue();
        NodeFolder left = network.node("free-0");
        assertThat(left.key()).exists();
        assertThat(Files.readString(network.peers())).contains("gold-0").doesNotContain("free-0");
    }

    @Test
    void aMasternodeThatACommandWantsAgainIsNotRemoved() {
        assign("gold-0", first);
        String instance = id(await("gold-0", Masternode::ready));
        network.setDesired(first);

        driver.act(new Action.Remove("gold-0"));

        assertThat(id(await("gold-0", Masternode::ready))).isEqualTo(instance);
    }

    @Test
    void withoutAMasternodeThatFollowsTheChainARegistrationWaits() throws IOException {
        network.setDesired(first);
        StateFiles.createSecret(network.fundingKey(), MasternodeKey.generate().pem());

        driver.act(new Action.Register("gold-0"));

        assertThat(driver.observe(first).registrations().blocker("gold-0"))
                .contains(new RegistrationBlocker(false, "a masternode that follows the chain"));
    }

    @Test
    void onlyTheStuckInstanceThatWasNamedIsDeleted() {
        assign("gold-0", first);
        String instance = id(await("gold-0", Masternode::ready));

        driver.act(new Action.DeleteStuck("gold-0", "another"));
        boolean askedForAnother = stopRequested();
        driver.act(new Action.DeleteStuck("gold-0", instance));

        assertThat(askedForAnother).isFalse();
        assertThat(stopRequested()).isTrue();
    }

    @Test
    void aProcessWhoseRecordWasLostIsTakenUpInsteadOfStartedTwice() {
        assign("gold-0", first);
        await("gold-0", Masternode::ready);
        NodeFolder node = network.node("gold-0");
        ProcessRecord running = node.process().orElseThrow();

        StateFiles.delete(node.path().resolve("process.json"));
        Masternode gold = await("gold-0", Masternode::ready);

        assertThat(id(gold)).isEqualTo(running.instance());
    }

    @Test
    void aMissingImageIsTold() throws IOException {
        TimeNetwork third = TestNetworks.withImage("time-node:9.9.9");
        driver.persistRevision(third);

        assign("gold-0", third);

        assertThat(driver.converge())
                .singleElement()
                .asString()
                .contains("gold-0", "there is no image time-node:9.9.9", "timenet image build");
    }

    @Test
    void aChangeOfOnePoolLeavesTheOthersAssignedEvenBeforeItIsStored() {
        assign("gold-0", first);
        assign("free-0", first);
        TimeNetwork changed = TestNetworks.withVariable("TIME_LOG_LEVEL", "warn");

        assertThat(assignedTo(changed)).containsExactly("gold-0");
        assertThat(assignedTo(second)).isEmpty();
        assertThat(assignedTo(edited("spec:\n", "spec:\n  rollout: {restartAt: now}\n"))).isEmpty();
    }

    @Test
    void droppingAPoolRestartsNoMasternode() {
        assign("gold-0", first);
        assign("free-0", first);

        assertThat(assignedTo(TestNetworks.without("free"))).containsExactly("gold-0", "free-0");
    }

    @Test
    void aDroppedPoolKeepsItsVariablesUnderTheNewImage() {
        TimeNetwork upgraded = new ManifestLoader().withImage(TestNetworks.without("free"), "time-node:1.0.1");
        // The revision is stored already if the pool was added and is dropped again.
        driver.persistRevision(upgraded);
        assign("free-0", first);

        driver.persistRevision(upgraded);

        RevisionTemplate stored = new RevisionStore(network).find(Revision.of(upgraded.getSpec()).id()).orElseThrow();
        assertThat(stored.environmentOf("free")).isEqualTo(Map.of("TIME_LOG_LEVEL", "debug"));
        assertThat(assignedTo(upgraded)).isEmpty();
    }

    @Test
    void aRevisionOfAnOlderReleaseIsComparedOnlyWhileOrAfterTheSpecNamedIt() {
        String id = assign("gold-0", first);
        RevisionTemplate template = RevisionTemplate.of(first.getSpec());
        StateFiles.write(
                network.revision(id),
                Map.of("id", id, "image", template.image(), "environment", template.environment()));
        TimeNetwork changed = TestNetworks.withVariable("TIME_LOG_LEVEL", "warn");
        assertThat(assignedTo(changed)).isEmpty();

        network.setDesired(first);
        assertThat(assignedTo(changed)).containsExactly("gold-0");

        new RevisionStore(network).addFields(first.getSpec());
        network.setDesired(changed);
        assertThat(assignedTo(changed)).containsExactly("gold-0");
    }

    @Test
    void aCrashedMasternodeIsQuotedWithTheErrorOfItsLatestProcess() {
        TimeNetwork refusing = TestNetworks.withVariable("FAKE_ERROR", "unknown key");
        TimeNetwork silent = TestNetworks.withVariable("FAKE_EXIT", "now");

        assertThat(stateAfterExit(refusing)).isEqualTo(new ContainerState.Waiting("Starting: last exit: unknown key"));
        assertThat(stateAfterExit(silent))
                .isEqualTo(new ContainerState.Waiting("Starting: last exit: the log is empty"));
    }

    private ContainerState stateAfterExit(TimeNetwork desired) {
        driver.persistRevision(desired);
        assign("free-0", desired);
        assertThat(driver.converge()).isEmpty();
        assertThat(Poller.until(LIMIT, () -> network.node("free-0").running().isEmpty())).isTrue();
        return look("free-0").container();
    }

    private static TimeNetwork edited(String text, String replacement) {
        return TimeNetworkCodec.parse(TestNetworks.YAML.replace(text, replacement));
    }

    /** Returns the masternodes that need no restart to run this network's revision. */
    private List<String> assignedTo(TimeNetwork wanted) {
        return driver.observe(wanted).masternodes().stream()
                .filter(node -> node.isAssigned(Revision.of(wanted.getSpec()).id()))
                .map(Masternode::name)
                .toList();
    }

    private String assign(String name, TimeNetwork desired) {
        String revision = RevisionTemplate.of(desired.getSpec()).id();
        driver.act(new Action.Assign(name, revision, false, false));
        return revision;
    }

    private boolean stopRequested() {
        return network.node("gold-0").process().flatMap(ProcessRecord::stopRequested).isPresent();
    }

    private static String id(Masternode node) {
        return node.instance().orElseThrow().id();
    }

    private Masternode look(String name) {
        return driver.observe(first).masternodes().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private Masternode await(String name, Predicate<Masternode> condition) {
        List<Masternode> seen = new ArrayList<>();
        boolean held =
                Poller.until(
                        LIMIT,
                        () -> {
                            assertThat(driver.converge()).isEmpty();
                            seen.add(look(name));
                            return condition.test(seen.getLast());
                        });
        assertThat(held).as(() -> TimeNetworkCodec.toJson(first) + seen.getLast()).isTrue();
        return seen.getLast();
    }
}
