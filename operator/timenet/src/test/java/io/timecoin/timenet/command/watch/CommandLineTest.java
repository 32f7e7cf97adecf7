package io.timecoin.timenet.command.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.ExitCode;
import io.timecoin.cli.Poller;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.Directories;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.JoinSpec;
import io.timecoin.crds.v1alpha1.spec.Peer;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.crds.v1alpha1.spec.TrustedBlock;
import io.timecoin.timenet.Timenet;
import io.timecoin.timenet.image.ImageStore;
import io.timecoin.timenet.local.FakeImages;
import io.timecoin.timenet.local.LocalNetwork;
import io.timecoin.timenet.platform.ManifestLoader;
import io.timecoin.timenet.platform.TestNetworks;
import io.timecoin.timenet.state.FreePorts;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.Networks;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandLineTest {
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final Path folder;
    private final CliContext context;

    CommandLineTest(@TempDir Path folder) {
        this.folder = folder;
        PrintStream stream = new PrintStream(written, true, StandardCharsets.UTF_8);
        this.context =
                new CliContext(
                        new Directories(folder.resolve("a state"), folder.resolve("data")),
                        Path.of(System.getProperty("java.home"), "bin", "java"),
                        Optional.empty(),
                        Clock.systemUTC(),
                        new Terminal(stream, stream, false));
    }

    @AfterEach
    void takeNetworksDown() {
        Networks.of(context).all().forEach(network -> run("down", "--data", "-n", network.name()));
    }

    @Test
    void aFileWithMistakesIsRefusedWithTheirPathsAndNothingIsStarted() throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("bad.yaml"),
                        TestNetworks.YAML
                                .replace("blockInterval: 2s", "blockInterval: fast")
                                .replace("tier: Gold", "tier: Platinum"));

        assertThat(run("up", file.toString())).isEqualTo(2);

        assertThat(output()).contains("spec.chain.blockInterval", "spec.masternodes[0].tier", "Gold");
        assertThat(Networks.of(context).all()).isEmpty();
    }

    @Test
    void aFileThatIsNotThereIsBadInput() {
        assertThat(run("up", folder.resolve("none.yaml").toString())).isEqualTo(2);
        assertThat(output()).contains("there is no file");
    }

    /** No node starts because there is no image, but the manifest is written. */
    @ParameterizedTest
    @CsvSource({
        "testnet, 0, NONE, 1",
        "testnet, 2, FREE, 2",
        "mainnet, 1, BRONZE, 1",
    })
    void aLineBecomesAFileThatIsGood(String chain, int masternodes, Tier tier, int nodes) {
        Path file = folder.resolve("joined.yaml");
        String hash = "ab".repeat(32);
        String line = "time-join:%s/%s/700/%s/a.example:24100,::1:24100".formatted(chain, hash, hash);

        run(
                "join",
                "$ " + line,
                "--masternodes=" + masternodes,
                "--file=" + file,
                "--image=time-node:none",
                "--advertise=here.example");

        TimeNetwork written = new ManifestLoader().read(file, _ -> {});
        assertThat(written.getSpec().chain().join()).isEqualTo(new JoinSpec(hash, new TrustedBlock(700L, hash)));
        assertThat(written.getSpec().peers())
                .extracting(Peer::address)
                .containsExactly("a.example:24100", "[::1]:24100");
        assertThat(written.getSpec().masternodes())
                .singleElement()
                .satisfies(pool -> {
                    assertThat(pool.name()).as("a founder's pool").isNotIn("free", "bronze");
                    assertThat(pool.tier()).isEqualTo(tier);
                    assertThat(pool.replicas()).isEqualTo(nodes);
                });
    }

    @Test
    void aLineThatWasCutOffIsBadInput() {
        assertThat(run("join", "time-join:testnet/abab")).isEqualTo(2);
        assertThat(output()).contains("the join string is cut off before", "copy all of it");
    }

    @Test
    void aFileThatIsThereIsNotWrittenOver() throws IOException {
        Path file = Files.writeString(folder.resolve("mine.yaml"), "mine");
        String hash = "ab".repeat(32);

        int code = run("join", "time-join:testnet/%s/0/%s/a:1".formatted(hash, hash), "--file=" + file);

        assertThat(code).isEqualTo(2);
        assertThat(file).hasContent("mine");
        assertThat(output()).contains("exists already: edit it");
    }

    @Test
    void anOptionOfAnotherPlaceIsBadInput() {
        assertThat(run("up", "--zones")).isEqualTo(2);
        assertThat(output()).contains("--zones goes with --on kind only");
    }

    @Test
    void aRegistryIsAHostAndAPath() {
        assertThat(run("up", "--on", "current", "--registry", "https://registry.example/time")).isEqualTo(2);
        assertThat(output()).contains("give its host and path, such as registry.example/time");
    }

    @Test
    void aClusterFromSourceNeedsACheckout() {
        assertThat(run("status", "--on", "source")).isEqualTo(1);
        assertThat(output()).contains("from a checkout of the project");
    }

    @Test
    void anImageThatIsNotThereIsToldBeforeAnythingStarts() throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("net.yaml"), TestNetworks.YAML.replace("time-node:1.0.0", "other:1.0.0"));

        assertThat(run("up", file.toString())).isEqualTo(3);

        assertThat(output()).contains("there is no image other:1.0.0", "timenet check --image other:1.0.0");
        assertThat(Networks.of(context).all()).isEmpty();
    }

    @Test
    void aPortInUseIsNamedAndNothingIsStarted() throws IOException {
        FakeImages.add(ImageStore.of(context), "time-node:1.0.0", Map.of(), folder);
        try (ServerSocket foreign = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String base = Integer.toString(foreign.getLocalPort() - 1);

            assertThat(run("up", file().toString(), "--port-base", base)).isEqualTo(1);

            assertThat(output()).contains("port " + foreign.getLocalPort(), "in use");
        }
        assertThat(Networks.of(context).all()).isEmpty();
    }

    @Test
    @Tag("slow")
    void aNetworkComesUpIsSeenAndIsTakenDownWithoutATrace() throws IOException {
        FakeImages.add(ImageStore.of(context), "time-node:1.0.0", Map.of(), folder);
        PortBlock ports = FreePorts.block();

        int up = run("up", file().toString(), "--port-base", Integer.toString(ports.base()), "--timeout", "1s");
        NetworkFolder network = Networks.of(context).all().getFirst();
        boolean started =
                Poller.until(
                        Duration.ofMinutes(1),
                        () -> network.nodes().stream().allMatch(node -> node.running().isPresent()));
        int status = run("status");
        int stop = run("stop", "free-0");
        int kill = run("kill", "free-0");
        int start = startWhileInUse("free-0", ports.rpc(3));
        int down = run("down");
        String whileUp = output();
        written.reset();
        int statusWhenDown = run("status");
        String whileDown = output();
        int again = run("up", "--timeout", "1s");
        int removed = run("down", "--data");

        assertThat(up).as("the fake nodes never produce a block").isEqualTo(4);
        assertThat(started).isTrue();
        assertThat(status).isZero();
        assertThat(stop).isZero();
        assertThat(kill).as("free-0 does not run any more").isEqualTo(3);
        assertThat(start).as("another program listens at its port").isEqualTo(1);
        assertThat(down).isZero();
        assertThat(whileUp)
                .contains("not done after 1 s", "gold-0", "timenet up brings it up again")
                .contains("port " + ports.rpc(3) + " of 127.0.0.1 is in use")
                .doesNotContain("free-0 runs");
        assertThat(statusWhenDown).isEqualTo(3);
        assertThat(whileDown)
                .contains("testnet  down", "network testnet is down; timenet up -n testnet")
                .doesNotContain("connections", "Starting", "CrashLoop");
        assertThat(again).as("up without a file, and there is no checkout with one").isEqualTo(4);
        assertThat(removed).isZero();
        assertThat(output()).contains("network testnet resumes unchanged; timenet up FILE", "down and removed");
        assertThat(network.path()).doesNotExist();
    }

    @Test
    void aChangeThatGaveWayToAnotherEndsWithItsOwnExitCode() {
        NetworkFolder folder = Networks.of(context).network("testnet");
        folder.setDesired(TestNetworks.withImage("time-node:1.0.2"));
        NetworkWait upgrade =
                new NetworkWait(
                        context, new LocalNetwork(context, folder), WaitCondition.image("time-node:1.0.1"), Set.of());

        assertThatExceptionOfType(CommandException.class)
                .isThrownBy(() -> upgrade.await(WaitLimit.DEFAULT, () -> {}))
                .withMessageContainingAll("another change superseded", "time-node:1.0.2")
                .returns(ExitCode.SUPERSEDED, CommandException::exitCode);
    }

    @Test
    void waitingForANetworkThatIsDownIsNoFailedRollout() {
        Networks.of(context).network("testnet").setDesired(TestNetworks.withImage("time-node:1.0.0"));

        assertThat(run("wait")).isEqualTo(3);
        assertThat(output()).contains("network testnet is down");
    }

    @Test
    void commandsOnANetworkThatIsNotThereSaySo() {
        assertThat(run("wait")).isEqualTo(3);
        assertThat(run("status")).isEqualTo(3);
        assertThat(run("logs", "gold-0")).isEqualTo(3);
        assertThat(run("upgrade", "--image", "time-node:1.0.1")).isEqualTo(3);
        assertThat(output()).contains("there is no network \"testnet\"", "timenet up");
    }

    @Test
    void aTagThatIsNoneIsRefused() {
        assertThat(run("image", "build", "no tag")).isEqualTo(2);
        assertThat(output()).contains("is not an image");
    }

    @Test
    void imagesAreListedWithTheirSettings() throws IOException {
        FakeImages.add(ImageStore.of(context), "time-node:1.0.1", Map.of("TIME_NETWORK", "Mainnet"), folder);

        assertThat(run("image", "ls")).isZero();

        assertThat(output()).contains("time-node:1.0.1", "TIME_NETWORK=Mainnet");
    }

    @Test
    void everyCommandHasHelp() {
        for (String command :
                new String[] {
                    "up", "status", "upgrade", "rollback", "logs", "kill", "stop", "start", "down", "ls", "image"
                }) {
            assertThat(run(command, "--help")).as(command).isZero();
        }
    }

    @Test
    void anUnknownCommandIsBadInput() {
        assertThat(run("uppp")).isEqualTo(2);
    }

    private int startWhileInUse(String masternode, int port) throws IOException {
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return run("start", masternode);
        }
    }

    private Path file() throws IOException {
        return Files.writeString(folder.resolve("net.yaml"), TestNetworks.YAML);
    }

    private int run(String... arguments) {
        return Timenet.run(context, arguments);
    }

    private String output() {
        return written.toString(StandardCharsets.UTF_8);
    }
}
