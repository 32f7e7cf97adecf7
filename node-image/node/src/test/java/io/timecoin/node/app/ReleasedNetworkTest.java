package io.timecoin.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.Housework;
import io.timecoin.node.store.LedgerAnswers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What nodes of a release stored opens, whole, and their network goes on from it. */
class ReleasedNetworkTest {
    /** @param place where the network was when it ran */
    record Release(String commit, String place, int masternodes, long height, String hash) {}

    static Stream<Release> releases() {
        return Stream.of(
                new Release(
                        "a6201c6",
                        "/tmp/fixture",
                        4,
                        40,
                        "b0e114bd63f6b33a60b951765a09249bafaedb5d17fe3b762fd924941b71dedc"),
                new Release(
                        "7bb9fdc5",
                        "/fixture",
                        5,
                        130,
                        "ecd9604e54b74ec5a4893cbd6d4472240adcd32adb673e81915f8d5fb06be70f"));
    }

    @TempDir private Path folder;

    private List<TestNode> nodes = List.of();

    private void unpack(Release release) throws Exception {
        Path stored = Path.of("src/test/resources/released", release.commit() + ".tar.gz");
        Process tar =
                new ProcessBuilder("tar", "-xzf", stored.toAbsolutePath().toString())
                        .directory(folder.toFile())
                        .inheritIO()
                        .start();
        assertThat(tar.waitFor()).isZero();
        String network = "state/timenet/networks/testnet";
        nodes = TestNode.existing(folder.resolve(network), release.place() + "/" + network);
    }

    @AfterEach
    void stopAll() throws InterruptedException {
        for (TestNode node : nodes) {
            node.stop();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void storesAreWholeABackupAndASnapshotReplaceThemAndTheNetworkMakesTheNextBlocks(
            Release release) throws Exception {
        unpack(release);
        assertThat(nodes).hasSize(release.masternodes());
        long head = 0;
        for (TestNode node : nodes) {
            NodeSetup setup = node.setup(Map.of());
            try (ChainStore store = ChainStore.open(setup.config().dataDir(), setup.identity())) {
                head = Math.max(head, store.verify());
                assertThat(store.block(release.height()).orElseThrow().block().hash())
                        .as(node.name())
                        .isEqualTo(Hash.fromHex(release.hash()));
            }
        }
        command(nodes.get(0), "restore", "backup");
        command(nodes.get(1), "snapshot", "import", "outputs.snapshot");

        for (TestNode node : nodes) {
            node.start();
        }
        TestNode.connect(nodes);

        for (TestNode node : nodes) {
            node.awaitHeight(head + 2);
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void storesABackupAndASnapshotMigrateWithEveryAnswer(Release release) throws Exception {
        unpack(release);
        command(nodes.get(0), "restore", "backup");
        command(nodes.get(1), "snapshot", "import", "outputs.snapshot");

        for (TestNode node : nodes) {
            NodeSetup setup = node.setup(Map.of());
            try (ChainStore store = ChainStore.open(setup.config().dataDir(), setup.identity())) {
                long head = store.verify() - 1;
                List<Object> before = LedgerAnswers.of(store, head);

                Housework.migrate(store);

                assertThat(LedgerAnswers.of(store, head)).as(node.name()).isEqualTo(before);
                assertThat(store.verify()).isEqualTo(head + 1);
            }
        }
    }

    /** Runs a command on the data of a node; its last word is the name of a stored file. */
    private void command(TestNode node, String... words) {
        List<String> command = new ArrayList<>(List.of(words));
        command.add(folder.resolve(command.removeLast()).toString());
        command.addAll(List.of("--config", node.configFile().toString()));

        assertThat(Main.commandLine().execute(command.toArray(String[]::new)))
                .isEqualTo(NodeExitCode.STOPPED);
    }
}
