package io.timecoin.timenet.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.timenet.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** A command that rests on the status says why that is not updated, and does not pass it off as current. */
class StaleStatusTest {
    private static final String ON_CLUSTER = "prod/live/testnet";
    private static final String NO_OPERATOR =
            "the operator time-system/time-operator has no ready replica; kubectl --context prod -n";

    static final List<String> COMMANDS =
            List.of(
                    "status",
                    "history",
                    "plan",
                    "plan ~/net.yaml",
                    "up ~/net.yaml --dry-run",
                    "upgrade time-node:1.0.2 --dry-run",
                    "upgrade time-node:1.0.2 --timeout 1ms",
                    "wait --timeout 1ms",
                    "pause --timeout 1ms",
                    "resume --timeout 1ms",
                    "promote --timeout 1ms",
                    "rollback --timeout 1ms",
                    "endorse " + "a".repeat(64));

    /** They ask the nodes, use no network, or need more than this test has: a starting operator, a shared chain. */
    private static final String OTHERS =
            "join console recover restore logs report down ls faucet load check stop start kill node compose image supervise";

    private final Places places;

    StaleStatusTest(@TempDir Path home) throws IOException {
        places = new Places(home);
        places.write("net.yaml", Places.manifest("name: testnet", Places.NEWER));
    }

    @AfterEach
    void close() {
        places.close();
    }

    @Test
    void everyCommandIsTriedOrExcused() {
        assertThat(TimenetCommand.commandLine(places.context).getSubcommands().keySet())
                .hasSameElementsAs(
                        Stream.concat(
                                        COMMANDS.stream().map(line -> line.split(" ", -1)[0]),
                                        Stream.of(OTHERS.split(" ")))
                                .toList());
    }

    @ParameterizedTest
    @FieldSource("COMMANDS")
    void withoutARunningOperator(String command) throws IOException {
        places.create(ON_CLUSTER, false);
        places.prod.put(Places.OPERATOR, Places.operator(Optional.empty(), 0));

        assertThat(places.run(command + " --context prod").output())
                .contains(NO_OPERATOR)
                .doesNotContain("the stored status", "follows the rollout");
    }

    @ParameterizedTest
    @FieldSource("COMMANDS")
    void withASupervisorThatHangs(String command) throws IOException {
        places.create(Places.HERE + "/testnet", false);
        NetworkFolder folder = places.folder("testnet");
        for (Path file : List.of(folder.statusFile(), folder.supervisorProcess())) {
            Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofHours(3))));
        }

        assertThat(places.run(command).output())
                .contains("the supervisor runs but does not update it")
                .doesNotContain("the stored status", "follows the rollout");
    }

    @Test
    void aRefusalThatRestsOnTheStatusSaysThatItIsStale() throws IOException {
        places.create(ON_CLUSTER, false);
        places.prod.edit(Places.keyOf(ON_CLUSTER), network -> network.withObject("/status").remove("rollout"));
        assertThat(places.run("promote --context prod").output()).doesNotContain("not updated");

        places.prod.put(Places.OPERATOR, Places.operator(Optional.empty(), 0));

        assertThat(places.run("promote --context prod").output()).contains(NO_OPERATOR);
    }
}
