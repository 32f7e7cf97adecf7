package io.timecoin.timenet.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.Directories;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.timenet.Timenet;
import io.timecoin.timenet.local.TestFolders;
import io.timecoin.timenet.local.process.RevisionTemplate;
import io.timecoin.timenet.local.state.DesiredState;
import io.timecoin.timenet.local.state.NodeProvisioner;
import io.timecoin.timenet.platform.TestNetworks;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.Networks;
import io.timecoin.timenet.state.NodeFolder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reports on a local network that is down. */
class WriteReportTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final CliContext context;
    private final NetworkFolder network;
    private final NodeFolder gold;
    private final Path zip;

    WriteReportTest(@TempDir Path folder) throws IOException {
        PrintStream stream = new PrintStream(printed, true, UTF_8);
        context =
                new CliContext(
                        new Directories(folder.resolve("state"), folder.resolve("data")),
                        Path.of("java"),
                        Optional.empty(),
                        Clock.systemUTC(),
                        new Terminal(stream, stream, false));
        zip = Files.createDirectory(folder.resolve("reports")).resolve("report.zip");
        network = Networks.of(context).network("testnet");
        gold = network.node("gold-0");
        TimeNetwork wanted = withVariable("PLANTED-in-spec");
        new NodeProvisioner(network, new PortBlock(PortBlock.FIRST_BASE)).prepare(wanted);
        new DesiredState(context, network).store(wanted);
        TestFolders.leaveAsRolledOut(network, wanted);
    }

    private static TimeNetwork withVariable(String value) {
        return TimeNetworkCodec.parse(TestNetworks.YAML.replace("value: debug", "value: " + value));
    }

    @Test
    void theSummaryComesFirstAndNoEntryHoldsASecret() throws IOException {
        StateFiles.write(network.revision("old"), RevisionTemplate.of(withVariable("PLANTED-rolled-back").getSpec()));
        StateFiles.writeText(gold.cookie(), "PLANTED-crumb\n");
        StateFiles.writeText(network.console(), "{\"port\": 1, \"key\": \"PLANTED-console\"}");
        String key = Files.readString(gold.key());
        String echo = "echo PLANTED-in-spec PLANTED-rolled-back PLANTED-crumb PLANTED-console\n" + key;
        Files.writeString(gold.log(), echo);
        Files.writeString(network.supervisorLog(), echo);
        network.appendEvent(echo);

        SequencedMap<String, String> entries = report();

        assertThat(entries.firstEntry().getKey()).isEqualTo("summary.txt");
        assertThat(entries.get("summary.txt"))
                .contains("testnet  down", "network testnet is down", "gold-0", "the node is not running");
        assertThat(printed.toString(UTF_8)).isEqualTo(entries.get("summary.txt") + "\nwrote " + zip + "\n");
        assertThat(entries.get("spec.json")).contains("TIME_LOG_LEVEL", "time-node:1.0.0");
        assertThat(entries.get("status.json")).contains("time-node:1.0.0");
        assertThat(entries)
                .extractingByKeys("events.txt", "supervisor.log", "nodes/gold-0/current.log")
                .allSatisfy(text -> assertThat(text).startsWith("echo [redacted]"));
        assertThat(entries.toString()).doesNotContain("PLANTED", key.lines().toList().get(1));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(zip))).isEqualTo("rw-------");
        assertThat(requireNonNull(zip.getParent()).toFile().list()).containsExactly("report.zip");
    }

    @Test
    void thePreviousLogEndsWhereTheLatestProcessStartedHoweverMuchThatWrote() throws IOException {
        Files.writeString(gold.log(), "crashed\n");
        gold.markLogOffset();
        Files.writeString(gold.log(), "running\n".repeat(200_000) + "last\n", StandardOpenOption.APPEND);
        NodeFolder rotated = network.node("free-0");
        Files.writeString(rotated.rotatedLog(), "old\n");
        rotated.markLogOffset();
        Files.writeString(rotated.log(), "new\n");

        SequencedMap<String, String> entries = report();

        assertThat(entries)
                .containsEntry("nodes/gold-0/previous.log", "crashed\n")
                .containsEntry("nodes/free-0/previous.log", "old\n")
                .containsEntry("nodes/free-0/current.log", "new\n");
        assertThat(entries.get("nodes/gold-0/current.log")).hasSizeLessThanOrEqualTo(1 << 20).endsWith("last\n");
        assertThat(entries.get("notes.txt")).contains("nodes/gold-0/current.log: truncated");
    }

    @Test
    void damagedFilesBecomeNotesThatDoNotQuoteThem() throws IOException {
        Files.writeString(network.desiredFile(), "spec:\n  env: [{value: PLANTED: : ]\n");
        Files.writeString(network.statusFile(), "{\"phase\": ");
        Files.writeString(network.console(), "{\"key\": PLANTED");
        Files.writeString(gold.path().resolve("assignment.json"), "{");
        Files.writeString(gold.log(), "still here\n");

        SequencedMap<String, String> entries = report();

        assertThat(entries.get("summary.txt")).contains("the status cannot be read", "spec.json", "damaged at line 2");
        assertThat(entries).containsEntry("nodes/gold-0/current.log", "still here\n");
        assertThat(entries.toString()).doesNotContain("PLANTED");
    }

    @Test
    void jsonNamesTheFileItsEntriesAndNotes() throws IOException {
        Files.delete(network.statusFile());

        assertThat(Timenet.run(context, "report", zip.toString(), "-o", "json")).isZero();

        JsonNode json = new JsonMapper().readTree(printed.toString(UTF_8));
        assertThat(json.path("file").asText()).isEqualTo(zip.toString());
        assertThat(json.at("/summary/0").asText()).startsWith("Report on network testnet");
        assertThat(json.at("/entries/0").asText()).isEqualTo("summary.txt");
        assertThat(json.at("/notes/0/part").asText()).isEqualTo("status.json");
        assertThat(json.at("/notes/0/message").asText()).startsWith("there is no file");
    }

    @Test
    void anExistingFileAndAnUnwritablePathAreRefused() throws IOException {
        Files.writeString(zip, "mine");

        assertThat(Timenet.run(context, "report", zip.toString())).isEqualTo(2);
        assertThat(Timenet.run(context, "report", zip.resolveSibling("none/a.zip").toString())).isEqualTo(2);
        assertThat(Timenet.run(context, "report", zip.resolve("a.zip").toString())).isEqualTo(2);

        assertThat(printed.toString(UTF_8)).contains("report.zip exists", "its directory does not exist");
        assertThat(zip).hasContent("mine");
        assertThat(requireNonNull(zip.getParent()).toFile().list()).containsExactly("report.zip");
    }

    private SequencedMap<String, String> report() throws IOException {
        assertThat(Timenet.run(context, "report", zip.toString())).as("%s", printed).isZero();
        SequencedMap<String, String> entries = new LinkedHashMap<>();
        try (ZipInputStream in = new ZipInputStream(Files.newInputStream(zip))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                entries.put(entry.getName(), new String(in.readAllBytes(), UTF_8));
            }
        }
        return entries;
    }
}
