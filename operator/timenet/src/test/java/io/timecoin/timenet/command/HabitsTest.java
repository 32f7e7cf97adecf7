package io.timecoin.timenet.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.timecoin.cli.PseudoTerminal;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.timenet.Timenet;
import io.timecoin.timenet.command.watch.WaitLimit;
import io.timecoin.timenet.image.ImageStore;
import io.timecoin.timenet.local.FakeImages;
import io.timecoin.timenet.local.LocalNetwork;
import io.timecoin.timenet.platform.ManifestLoader;
import io.timecoin.timenet.platform.TestNetworks;
import io.timecoin.timenet.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first help, and what people type before they read it. */
class HabitsTest {
    private final Path folder;
    private final TwoNetworks home;

    HabitsTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        home = new TwoNetworks(folder);
        Files.writeString(folder.resolve("net.yaml"), TestNetworks.YAML);
    }

    @Test
    void theHelpFitsAScreenAndNamesEveryCommand() {
        assertThat(home.run("--help")).isZero();

        assertThat(home.output().lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
        assertThat(TimenetCommand.HELP.commands())
                .containsAll(
                        home.commands().stream()
                                .map(one -> one.getCommandSpec().qualifiedName().split(" ", -1)[1])
                                .toList());
        assertThat(TimenetCommand.HELP.examples())
                .hasSize(3)
                .allSatisfy(example ->
                        TimenetCommand.commandLine(home.context)
                                .parseArgs(example.substring("timenet ".length()).split(" ", -1)));
    }

    @ParameterizedTest
    @CsvSource({
        "backup, timenet node NODE backup DIR",
        "apply -f net.yaml, timenet up FILE",
        "stauts, timenet status",
        "build, timenet image build",
        "status --wacth, --watch"
    })
    void aUsageErrorHasThreeLines(String typed, String suggestion) {
        assertThat(home.run(typed)).isEqualTo(2);

        assertThat(home.output().lines()).hasSize(3).contains("did you mean: " + suggestion);
    }

    @Test
    void planKeepsItsOwnExitCodeForAUsageError() {
        assertThat(home.run("plan --colour")).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "up -f ~/net.yaml, up ~/net.yaml",
        "plan --file ~/net.yaml, plan ~/net.yaml",
        "upgrade time-node:1.0.1, upgrade --image time-node:1.0.1",
        "status joined, status -n joined",
        "wait joined, wait -n joined",
        "promote joined, promote -n joined",
        "pause joined, pause -n joined",
        "resume joined, resume -n joined",
        "history joined, history -n joined",
        "down joined, down -n joined"
    })
    void aHabitDoesWhatTheUsualFormDoes(String habit, String usual) {
        int code = home.run(usual);
        String output = home.output();

        assertThat(home.run(habit)).isEqualTo(code).isNotEqualTo(2);
        assertThat(home.output()).isEqualTo(output);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "down --data joined",
                "down joined -n testnet",
                "recover joined",
                "rollback joined",
                "upgrade",
                "upgrade time-node:1 --image time-node:2",
                "up ~/net.yaml -f ~/net.yaml"
            })
    void whatIsAmbiguousOrDestroysHasNoShortForm(String line) {
        assertThat(home.run(line)).isEqualTo(2);

        assertThat(home.network("joined").exists()).isTrue();
        assertThat(home.network("testnet").exists()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plan -f", "up --dry-run", "compose -n third --port-base 0 -o ~/compose.yaml -f"})
    void aManifestComesFromStandardInputAsFromAFile(String command) throws IOException {
        addImage("time-node:1.0.0");
        int code = home.run(command + " ~/net.yaml");
        String output = home.output();
        Files.deleteIfExists(folder.resolve("compose.yaml"));

        assertThat(home.run(command + " -")).isEqualTo(code).isIn(0, 2);
        assertThat(home.output()).isEqualTo(output).containsAnyOf("network testnet", "wrote");
    }

    @Test
    void aManifestThatEndsAPauseSaysSo() throws IOException {
        addImage("time-node:1.0.0");
        home.run("plan ~/net.yaml");
        assertThat(home.output()).doesNotContain("pause");
        NetworkFolder network = home.network("testnet");
        network.setDesired(new ManifestLoader().withPaused(network.desired().orElseThrow(), true));

        home.run("plan ~/net.yaml");

        assertThat(home.output()).contains("ends the pause");
    }

    @Test
    void aDryRunOfAnUpgradeIsAPlanAndChangesNothing() throws IOException {
        addImage("time-node:1.0.1");

        assertThat(home.run("upgrade --dry-run time-node:1.0.1")).isEqualTo(2);
        assertThat(home.output()).contains("spec.image: time-node:1.0.0 -> time-node:1.0.1");
        assertThat(home.network("testnet").desired().orElseThrow().getSpec().image()).isEqualTo("time-node:1.0.0");
        assertThat(home.run("upgrade --dry-run time-node:0.0.404")).isNotIn(0, 2);
        assertThat(home.run("upgrade --dry-run")).as("no image").isEqualTo(1);
    }

    @Test
    void lsPrintsJson() throws IOException {
        assertThat(home.run("ls -o json")).isZero();

        JsonNode listed = new JsonMapper().readTree(home.output());
        assertThat(listed.findValuesAsText("network")).containsExactly("joined", "testnet");
        assertThat(listed.findValuesAsText("phase")).containsOnly("down");
    }

    @Test
    void stopTakesSeveralMasternodesAndRecoverKnowsThem() {
        LocalNetwork network = new LocalNetwork(home.context, home.network("testnet"));

        assertThat(home.run("stop gold-0 gold-9")).isEqualTo(3);
        assertThat(network.stoppedNodes()).isEmpty();
        assertThat(home.run("stop gold-0 free-0")).isZero();
        assertThat(network.stoppedNodes()).containsExactlyInAnyOrder("gold-0", "free-0");

        Map<NodeId, String> silent =
                Map.of(NodeId.fromHex("aa".repeat(32)), "gold-0", NodeId.fromHex("bb".repeat(32)), "silver-0");
        assertThat(new ManagedRecovery(home.context, network, WaitLimit.DEFAULT).stoppedAmong(silent))
                .containsExactly("gold-0");
    }

    @Tag("slow")
    @Test
    void aTerminalGetsFittedOutputEvenIfTheInputIsAPipe() throws IOException {
        PseudoTerminal.launcher(folder.resolve("timenet"), Timenet.class);
        String line = "stty cols 40 rows 24; true | ./timenet ls; ./timenet ls | cat";

        try (PseudoTerminal terminal = new PseudoTerminal(folder, line)) {
            assertThat(terminal.finish()).containsSubsequence("where:", "VERSION  WHERE");
        }
    }

    private void addImage(String name) throws IOException {
        FakeImages.add(ImageStore.of(home.context), name, Map.of(), folder);
    }
}
