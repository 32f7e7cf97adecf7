package io.timecoin.timenet.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.timenet.local.TestNetworks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first help, and what people type before they read it. */
class HabitsTest {
    private final TwoNetworks home;

    HabitsTest(@TempDir Path folder) throws IOException {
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
}
