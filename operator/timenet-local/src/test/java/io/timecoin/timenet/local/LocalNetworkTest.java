package io.timecoin.timenet.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.Poller;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.Directories;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.ProcessRecord;
import io.timecoin.cli.context.Processes;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.cli.context.StateLock;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.ChainMemberStatus;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.timenet.image.ImageStore;
import io.timecoin.timenet.local.process.NodeProcesses;
import io.timecoin.timenet.local.process.RevisionTemplate;
import io.timecoin.timenet.local.process.SupervisorProcess;
import io.timecoin.timenet.local.state.NodeProvisioner;
import io.timecoin.timenet.local.supervisor.LocalDriver;
import io.timecoin.timenet.output.StatusLines;
import io.timecoin.timenet.platform.Faults;
import io.timecoin.timenet.platform.TestNetworks;
import io.timecoin.timenet.state.FreePorts;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.Networks;
import io.timecoin.timenet.state.NodeFolder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Stopping and reading a network whose masternodes run without a working supervisor. */
class LocalNetworkTest {
    private static final TimeNetwork WANTED = TestNetworks.withImage("time-node:1.0.0");

    private final Path scratch;
    private final CliContext context;
    private final NetworkFolder folder;
    private final LocalNetwork network;
    private final NodeFolder gold;

    LocalNetworkTest(@TempDir Path scratch) {
        this.scratch = scratch;
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
        context =
                new CliContext(
                        new Directories(scratch.resolve("state"), scratch.resolve("data")),
                        Path.of(System.getProperty("java.home"), "bin", "java"),
                        Optional.empty(),
                        Clock.systemUTC(),
                        new Terminal(nowhere, nowhere, false));
        folder = Networks.of(context).network("testnet");
        network = new LocalNetwork(context, folder);
        gold = folder.node("gold-0");
    }

    @BeforeEach
    void startOne() throws IOException {
        FakeImages.add(ImageStore.of(context), "time-node:1.0.0", Map.of(), scratch);
        PortBlock ports = FreePorts.block();
        new NodeProvisioner(folder, ports).prepare(WANTED);
        folder.setDesired(WANTED);
        NodeProcesses processes = new NodeProcesses(folder, ImageStore.of(context), context.java());
        try (LocalDriver driver = new LocalDriver(folder, processes, ports, Clock.systemUTC())) {
            driver.persistRevision(WANTED);
            gold.assign(gold.assignment().orElseThrow().withRevision(RevisionTemplate.of(WANTED.getSpec()).id()));
            processes.converge(gold, Instant.now());
        }
    }

    @AfterEach
    void endOne() {
        NodeProcesses.kill(gold);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFrozenMasternodeIsResumedWhenTheFaultsAreClosed() {
        Path status = Path.of("/proc/%d/status".formatted(gold.running().orElseThrow().pid()));
        BooleanSupplier isFrozen = () -> StateFiles.readText(status).orElseThrow().contains("T (stopped)");

        try (Faults faults = network.faults()) {
            faults.freezer().orElseThrow().freeze("gold-0");
            assertThat(Poller.until(Duration.ofMinutes(1), isFrozen)).isTrue();
        }

        assertThat(Poller.until(Duration.ofMinutes(1), () -> !isFrozen.getAsBoolean())).isTrue();
    }

    @Test
    void masternodesEndBeforeTheirKeysAreDeletedWhateverTheClockWasSetTo() {
        ProcessHandle running = gold.running().orElseThrow();
        ProcessRecord record = gold.process().orElseThrow();
        gold.recordProcess(
                new ProcessRecord(
                        record.pid(),
                        record.startedAt().plus(Duration.ofMinutes(5)),
                        record.revision(),
                        0,
                        null,
                        null));

        network.shutDown(true);

        assertThat(Processes.isRunning(running.pid())).isFalse();
        assertThat(context.directories().retainedKeys()).doesNotExist();
        assertThat(folder.path()).doesNotExist();
    }

    @Test
    void keysOutliveTheNetworkOnlyIfItsChainDoes() throws IOException {
        String key = Files.readString(gold.key());
        ChainMemberStatus other = new ChainMemberStatus("ab", "theirs", false, true, null, false, null, null);
        ChainStatus chain = ChainStatus.ofHead(1, null, null, null, 1, 1, null, 0);
        folder.setStatus(TimeNetworkStatus.builder().chain(chain.withMasternodes(1, 0, List.of(other), null)).build());

        network.shutDown(true);

        Path keys = context.directories().retainedKeys();
        Path kept = keys.resolve(StateFiles.names(keys).getFirst()).resolve("gold-0.pem");
        assertThat(kept).hasContent(key);
        assertThat(Files.getPosixFilePermissions(kept)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(folder.path()).doesNotExist();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aLogThatWasMovedIsFoundWhileItsMasternodeRuns() throws IOException {
        Path moved = Files.move(gold.log(), scratch.resolve("rotated"));
        Files.createFile(gold.log());

        assertThat(Files.isSameFile(gold.currentLog(), moved)).isTrue();

        NodeProcesses.kill(gold);
        NodeProcesses.stopAndWait(gold, Instant.now());
        Files.delete(gold.log());
        assertThatThrownBy(() -> network.showLog("gold-0", false, OptionalInt.empty()))
                .hasMessageEndingWith("was moved or deleted; gold-0 begins a new one at its next start");
    }

    @Test
    void aMasternodeWithoutARecordEndsToo() {
        ProcessHandle running = gold.running().orElseThrow();
        StateFiles.delete(gold.path().resolve("process.json"));

        network.shutDown(true);

        assertThat(running.onExit()).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void nothingIsDeletedWhileAnotherProcessWorksWithIt() throws IOException {
        Files.createDirectories(gold.data());
        try (StateLock _ = StateLock.tryAcquire(gold.dataLock()).orElseThrow()) {
            long self = ProcessHandle.current().pid();
            Files.writeString(gold.dataLock(), Long.toString(self));

            assertThatThrownBy(() -> network.shutDown(true))
                    .isInstanceOf(CommandException.class)
                    .hasMessageContainingAll("process " + self, "nothing was removed");
        }
        assertThat(gold.key()).exists();
        assertThat(folder.desired()).isPresent();
    }

    @Test
    void nothingIsStoppedWhileASupervisorWouldStartItAgain() {
        try (StateLock _ = StateLock.tryAcquire(folder.supervisorLock()).orElseThrow()) {
            assertThatThrownBy(() -> network.shutDown(true)).hasMessageContaining("supervisor");
        }
        assertThat(gold.running()).isPresent();
    }

    @Test
    void aMasternodeEndsAlthoughItsShutdownCannotBeRecorded() throws IOException {
        ProcessHandle running = gold.running().orElseThrow();
        Files.createDirectories(gold.stopNow());

        network.shutDown(false);

        assertThat(Processes.isRunning(running.pid())).isFalse();
    }

    @Test
    void aStatusThatItsSupervisorNoLongerUpdatesSaysItsAge() throws IOException {
        new SupervisorProcess(folder).recordSelf("test");
        folder.setStatus(TimeNetworkStatus.builder().phase(Phase.RUNNING).build());
        assertThat(network.displayState()).isEqualTo("Running");

        Files.setLastModifiedTime(folder.statusFile(), FileTime.from(Instant.now().minus(Duration.ofHours(3))));

        assertThat(network.displayState()).isEqualTo("stale (3 h old)");
        assertThat(StatusLines.unhealthyConditions(network.effectiveStatus()))
                .singleElement()
                .asString()
                .startsWith("Ready Unknown (NotObserved): the status is 3 h old: the supervisor");
    }

    @Test
    void onAFullDiskAStatusIsStaleAfterSeconds() {
        folder.setStatus(TimeNetworkStatus.builder().build());
        Instant later = folder.statusUpdatedAt().orElseThrow().plusSeconds(8);

        assertThat(StaleStatus.of(folder, false, later)).isEmpty();
        assertThat(StaleStatus.of(folder, true, later).orElseThrow().message())
                .contains("the status is 8 s old", "is full");
    }

    @Test
    void toolsOfANodeRunOnItsDataWithItsImage() throws Exception {
        assertThat(tool("backup", "a copy")).isEqualTo("1.0.0 backup a copy --config " + gold.configuration());
        assertThat(tool("inspect")).isEqualTo("1.0.0 inspect " + gold.data());
        assertThat(tool("inspect", "a copy")).isEqualTo("1.0.0 inspect a copy");
    }

    private String tool(String... arguments) throws Exception {
        NodeProcesses processes = new NodeProcesses(folder, ImageStore.of(context), context.java());
        Process tool = processes.tool(gold, List.of(arguments)).start();
        try (BufferedReader said = tool.inputReader()) {
            String line = said.readLine();
            assertThat(tool.waitFor()).as("exit code of the tool").isEqualTo(2);
            return line;
        }
    }

    @Test
    void aMasternodeThatNeverRanHasNothingToWorkOn() {
        NodeProcesses processes = new NodeProcesses(folder, ImageStore.of(context), context.java());

        assertThatThrownBy(() -> processes.tool(folder.node("free-0"), List.of("verify")))
                .hasMessageContaining("free-0 has no data yet");
    }
}
