package io.timecoin.timenet.command.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.timecoin.cli.FullDisk;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.Directories;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.node.chain.Genesis;
import io.timecoin.operator.platform.GenesisFile;
import io.timecoin.operator.platform.KeyedMasternode;
import io.timecoin.operator.rollout.forecast.ChangePlan;
import io.timecoin.timenet.Timenet;
import io.timecoin.timenet.command.TimenetCommand;
import io.timecoin.timenet.image.ImageStore;
import io.timecoin.timenet.local.FakeImages;
import io.timecoin.timenet.local.LocalNetwork;
import io.timecoin.timenet.local.TestFolders;
import io.timecoin.timenet.local.process.RevisionStore;
import io.timecoin.timenet.local.process.RevisionTemplate;
import io.timecoin.timenet.local.state.DesiredState;
import io.timecoin.timenet.local.state.NodeProvisioner;
import io.timecoin.timenet.platform.TestNetworks;
import io.timecoin.timenet.state.FreePorts;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.Networks;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code timenet plan} changes no file of a stopped network. */
class PlanTest {
    private static final String YAML =
            TestNetworks.YAML.replace("blockInterval: 2s", "blockInterval: 2s, admission: Free");

    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final Path folder;
    private final CliContext context;

    PlanTest(@TempDir Path folder) {
        this.folder = folder;
        PrintStream stream = new PrintStream(written, true, StandardCharsets.UTF_8);
        this.context =
                new CliContext(
                        new Directories(folder.resolve("state"), folder.resolve("data")),
                        Path.of(System.getProperty("java.home"), "bin", "java"),
                        Optional.empty(),
                        Clock.systemUTC(),
                        new Terminal(stream, new PrintStream(OutputStream.nullOutputStream()), false));
    }

    @BeforeEach
    void leaveANetworkDown() throws IOException {
        FakeImages.add(ImageStore.of(context), "time-node:1.0.0", Map.of(), folder);
        FakeImages.add(ImageStore.of(context), "time-node:1.0.1", Map.of(), folder);
        TimeNetwork wanted = TimeNetworkCodec.parse(YAML);
        NetworkFolder network = Networks.of(context).network("testnet");
        PortBlock ports = FreePorts.block();
        StateFiles.write(network.ports(), ports);
        new NodeProvisioner(network, ports).prepare(wanted);
        new DesiredState(context, network).store(wanted);
        network.setApplied(wanted);
        TestFolders.leaveAsRolledOut(network, wanted);
    }

    @Test
    void anotherImageIsToldInWavesAndDoesNothing() throws IOException {
        List<String> before = files();

        int code = run("plan", file(YAML.replace("1.0.0", "1.0.1")), "-o", "json");

        JsonNode plan = new JsonMapper().readTree(output());
        assertThat(code).isEqualTo(2);
        assertThat(plan.at("/fields/0").asText()).isEqualTo("spec.image: time-node:1.0.0 -> time-node:1.0.1");
        assertThat(plan.at("/started")).hasSize(4);
        assertThat(plan.at("/restarted")).hasSize(4);
        assertThat(plan.at("/waves")).hasSize(4);
        assertThat(plan.at("/waves/0/masternodes/0").asText()).isEqualTo("free-0");
        assertThat(plan.at("/waves/0/spare").asInt()).isEqualTo(1);
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void aChangeOfOnePoolRestartsOnlyThatPool() throws IOException {
        run("plan", file(YAML.replace("value: debug", "value: warn")), "-o", "json");

        assertThat(new JsonMapper().readTree(output()).at("/restarted"))
                .extracting(JsonNode::asText)
                .containsExactly("free-0");
    }

    @Test
    void storingAnotherSpecCompletesTheRevisionThatAnOlderReleaseWrote() {
        NetworkFolder network = Networks.of(context).network("testnet");
        RevisionTemplate current = RevisionTemplate.of(TimeNetworkCodec.parse(YAML).getSpec());
        StateFiles.write(
                network.revision(current.id()),
                new RevisionTemplate(current.id(), current.image(), current.environment(), new TreeMap<>()));

        new DesiredState(context, network).store(TestNetworks.without("free"));

        assertThat(new RevisionStore(network).find(current.id())).contains(current);
    }

    @Test
    void aPlanThatCannotBeWrittenDoesNotExitAsOneWithChanges() throws IOException {
        Terminal full = new Terminal(FullDisk.output(), context.terminal().out(), false);
        CliContext onFullDisk =
                new CliContext(context.directories(), context.java(), context.checkout(), context.clock(), full);

        assertThat(Timenet.run(onFullDisk, "plan", file(YAML.replace("1.0.0", "1.0.1")))).isEqualTo(6);
        assertThat(output()).contains("timenet: cannot write to standard output");
    }

    @Test
    void morePlacesInAPoolAreMasternodesThatJoin() throws IOException {
        String more = YAML.replace("tier: Gold}", "tier: Gold, replicas: 2}");

        assertThat(run("up", file(more), "--dry-run")).isEqualTo(2);

        assertThat(output())
                .contains("spec.masternodes[0].replicas: 1 -> 2")
                .contains("create    gold-1")
                .contains("then      gold-1 joins; 5 masternodes, fault tolerance 1")
                .doesNotContain("wave");
    }

    @Test
    void aJoinedNetworkIsPlannedWithTheIntervalAndAdmissionOfItsGenesis() throws IOException {
        NetworkFolder network = Networks.of(context).network("testnet");
        TimeNetwork founded = TimeNetworkCodec.parse(YAML);
        PortBlock ports = StateFiles.read(network.ports(), PortBlock.class).orElseThrow();
        List<KeyedMasternode> founders =
                new NodeProvisioner(network, ports)
                        .prepare(founded).stream().map(NodeProvisioner.Provisioned::keyed).toList();
        String genesis = GenesisFile.render(founded, founders, Instant.parse("2027-01-01T00:00:00Z"));
        StateFiles.writeText(network.genesis(), genesis);
        String hash = Genesis.parse(genesis).hash().toHex();
        String join = "join: {genesisHash: '%s', trusted: {height: 0, hash: '%s'}}".formatted(hash, hash);
        String joined =
                YAML.replace("tier: Gold}", "tier: Gold, replicas: 2}")
                        .replace("blockInterval: 2s, admission: Free", join);

        ChangePlan plan = new LocalNetwork(context, network).forecast(TimeNetworkCodec.parse(joined));

        assertThat(plan.steps()).extracting(ChangePlan.Step::masternode).contains("gold-1");
        assertThat(plan.estimate().orElseThrow().time()).isLessThan(Duration.ofMinutes(10));
    }

    @Test
    void aWholeFileNeedsNoConfirmationOfThoseWhoLeave() throws IOException {
        String goldAlone =
                YAML.replace("tier: Gold}", "tier: Gold, replicas: 3}")
                        .replaceAll("tier: (Silver|Bronze|Free)", "$0, replicas: 0");

        assertThat(run("plan", file(goldAlone))).isEqualTo(2);

        assertThat(output()).contains("silver-0 leaves", "bronze-0 leaves", "free-0 leaves").doesNotContain("held");
    }

    @Test
    void aRefusedFileIsToldWithEveryReason() throws IOException {
        String refused =
                YAML.replace("blockInterval: 2s", "blockInterval: 3s")
                        .replace("time-node:1.0.0", "other:1.0.0")
                        .replace("tier: Silver}", "tier: Silver, keySecretRef: {name: keys}}");

        assertThat(run("plan", file(refused))).isEqualTo(1);
        String plan = output();
        written.reset();

        assertThat(plan)
                .contains("blockInterval")
                .contains("pool silver takes its keys from a Secret")
                .contains("there is no image other:1.0.0");
        assertThat(run("plan", folder.resolve("none.yaml").toString())).isEqualTo(1);
        assertThat(run("plan", "--wrong")).isEqualTo(1);
    }

    @Test
    void aFileWithoutEndorsementsKeepsThoseOfTheCommandButRemovesItsOwn() throws IOException {
        String guest = "ab".repeat(32);
        NetworkFolder network = Networks.of(context).network("testnet");
        TimeNetwork endorsing = TimeNetworkCodec.parse(YAML.replace("spec:\n", "spec:\n  endorse: [" + guest + "]\n"));
        new DesiredState(context, network).store(endorsing);

        run("plan", file(YAML));
        assertThat(output()).contains("keep      spec.endorse").doesNotContain("change    spec.endorse");

        network.setApplied(endorsing);
        run("plan", file(YAML));
        assertThat(output()).contains("spec.endorse: [\"%s\"] -> none".formatted(guest));
    }

    private String file(String yaml) throws IOException {
        return Files.writeString(folder.resolve("net.yaml"), yaml).toString();
    }

    private int run(String... arguments) {
        return TimenetCommand.commandLine(context).execute(arguments);
    }

    private String output() {
        return written.toString(StandardCharsets.UTF_8);
    }

    /** Each file of the network with its modification time. */
    private List<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(folder.resolve("state"))) {
            return all.map(file -> file + " " + file.toFile().lastModified()).sorted().toList();
        }
    }
}
