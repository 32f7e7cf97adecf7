package io.timecoin.e2e.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.Ports;
import io.timecoin.api.Amounts;
import io.timecoin.api.Calls;
import io.timecoin.api.NodeAccess;
import io.timecoin.api.RpcClient;
import io.timecoin.e2e.Command;
import io.timecoin.e2e.Eventually;
import io.timecoin.e2e.Node;
import io.timecoin.e2e.RunningCommand;
import io.timecoin.e2e.Timenet;
import io.timecoin.node.chain.Address;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The project that {@code timenet compose} writes, with the node images of {@code timenet image build --archive}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@EnabledIf(value = Docker.ANSWERS, disabledReason = Docker.MISSING)
class ComposeIT {
    /** The tags are specific to this test, so that it overwrites no other image. */
    private static final String IMAGE = "time-node:1.8.0-containers";

    private static final String NEXT_IMAGE = "time-node:1.8.1-containers";
    private static final List<String> MASTERNODES = List.of("gold-0", "silver-0", "bronze-0", "free-0");

    /** The first address of the documented recovery phrase. */
    private static final String ACCOUNT = "TIME0sT2dGUBEDs4KUUwNGjsQYrKx4Uxvzb3f";

    private final String name = "timenet-" + UUID.randomUUID();
    private final List<String> compose = new ArrayList<>();
    private Path folder = Path.of("");

    @BeforeAll
    void bringTheProjectUp(@TempDir Path temporary) throws IOException {
        List<String> program = program();
        folder = temporary;
        Docker.load(IMAGE);
        Docker.load(NEXT_IMAGE);
        Timenet timenet = new Timenet(folder);
        Path manifest =
                Files.writeString(
                        folder.resolve("network.yaml"),
                        Files.readString(timenet.testnet()).replaceFirst("time-node:\\S+", IMAGE));
        String file = folder.resolve("compose.yaml").toString();
        timenet.run("compose", manifest.toString(), "--output", file, "--port-base", "0").succeeded();
        compose.addAll(program);
        compose.addAll(List.of("--project-name", name, "--file", file));
        compose("up", "--detach");
    }

    /** The Docker Compose plugin, or else the standalone program. */
    private static List<String> program() {
        if (Command.isThere("docker")
                && new RunningCommand(new ProcessBuilder("docker", "compose", "version")).finish().exitCode() == 0) {
            return List.of("docker", "compose");
        }
        assumeTrue(
                Command.isThere("docker-compose"),
                "docker has no compose plugin, and there is no docker-compose in PATH");
        return List.of("docker-compose");
    }

    @AfterAll
    void removeAll() {
        if (!compose.isEmpty()) {
            compose("down", "--volumes", "--timeout", "0");
            List.of(IMAGE, NEXT_IMAGE).forEach(Docker::remove);
        }
    }

    @Test
    void fourContainersMakeTheSameBlocks() {
        awaitBlocks(2);
        long height = lowestHeight();

        assertThat(MASTERNODES)
                .as("hashes at height %d", height)
                .extracting(masternode -> node(masternode).hash(height).orElse("none"))
                .containsOnly(node("gold-0").hash(height).orElseThrow());
    }

    @Test
    void theKnownTokenShowsTheFundedAccounts() throws Exception {
        awaitBlocks(1);
        NodeAccess access = new NodeAccess(URI.create(node("gold-0").address()), Optional.of("time-testnet-token"));

        try (RpcClient client = new RpcClient(access)) {
            assertThat(client.call(Calls.balance(Address.parse(ACCOUNT)))).isEqualTo(Amounts.units("10000"));
        }
    }

    @Test
    void aStoppedContainerCatchesUpWhenItIsStartedAgain() {
        awaitBlocks(1);
        compose("stop", "silver-0");
        long missed = node("gold-0").height() + 2;
        Eventually.await("blocks of the other three", () -> node("gold-0").height() >= missed);

        compose("start", "silver-0");

        awaitBlocks(1);
        assertThat(node("silver-0").height()).isGreaterThan(missed);
    }

    @Test
    void anUpgradedContainerGoesOnWithItsChain() throws IOException {
        awaitBlocks(1);
        long before = node("free-0").height();
        Path upgrade =
                Files.writeString(
                        folder.resolve("upgrade.yaml"), "services: {free-0: {image: '%s'}}".formatted(NEXT_IMAGE));

        compose("--file", upgrade.toString(), "up", "--detach", "free-0");

        Eventually.await("free-0 reports its new version", () -> node("free-0").version().equals("1.8.1-containers"));
        awaitBlocks(1);
        assertThat(node("free-0").height()).isGreaterThan(before);
        assertThat(node("gold-0").version()).isEqualTo("1.8.0-containers");
    }

    /** Waits until every node is this many blocks above the first node's current height. */
    private void awaitBlocks(int blocks) {
        long height = Math.max(0, node("gold-0").height()) + blocks;
        Eventually.await("height " + height + " everywhere", () -> lowestHeight() >= height);
    }

    private long lowestHeight() {
        return MASTERNODES.stream().mapToLong(masternode -> node(masternode).height()).min().orElseThrow();
    }

    /** Looks up the published port, which changes on each start. */
    private Node node(String masternode) {
        Ports.Binding[] published =
                Docker.client()
                        .inspectContainerCmd(name + "-" + masternode + "-1")
                        .exec()
                        .getNetworkSettings()
                        .getPorts()
                        .getBindings()
                        .get(ExposedPort.tcp(24_101));
        assertThat(published).as("the RPC port of %s", masternode).isNotEmpty();
        return new Node("http://127.0.0.1:" + Objects.requireNonNull(published)[0].getHostPortSpec());
    }

    private void compose(String... arguments) {
        Command.run(Stream.concat(compose.stream(), Stream.of(arguments)).toList());
    }
}
