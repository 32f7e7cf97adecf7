package io.timecoin.e2e;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.timecoin.api.Calls;
import io.timecoin.api.NodeAccess;
import io.timecoin.api.RpcClient;
import io.timecoin.crds.v1alpha1.status.MemberStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.timenet.state.NetworkFolder;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Upgrades the default network and leaves it in its original state. {@link TourIT} covers a bad image. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class RolloutScenarios {
    private static final int MASTERNODES = 4;

    private final Timenet timenet;
    private final List<Node> nodes;

    RolloutScenarios(Timenet timenet) {
        this.timenet = timenet;
        nodes = timenet.nodes(MASTERNODES);
    }

    @Test
    @Order(1)
    void aMistypedSettingRestartsNobodyAndAHeldOneIsAborted() throws IOException {
        List<Instant> starts = starts();

        CommandResult mistyped = upWithHeldVariable("TIME_P2P_ENCRYPTION", "require");

        assertThat(mistyped.exitCode()).isOne();
        assertThat(mistyped.output()).contains("preflight", "TIME_P2P_ENCRYPTION");
        assertThat(starts()).isEqualTo(starts);

        assertThat(upWithHeldVariable("TIME_LOG_LEVEL", "debug").succeeded().output()).contains("RolloutHeld");
        assertThat(timenet.run("rollback").succeeded().output())
                .contains("RolloutAborted", "the spec still holds the change");
        assertThat(timenet.run("rollback").exitCode()).isOne();
        timenet.run("up", timenet.testnet().toString()).succeeded();

        TimeNetworkStatus after = status();
        assertThat(after.members())
                .extracting(MemberStatus::revision)
                .containsOnly(requireNonNull(after.stable()).revision());
        assertThat(starts()).as("only the canary restarts").filteredOn(starts::contains).hasSize(3);
    }

    private CommandResult upWithHeldVariable(String name, String value) throws IOException {
        String file =
                Files.readString(sameFileWithImageAndHold("time-node:1.8.0"))
                        .replace("replicas: 1}", "replicas: 1, env: [{name: %s, value: %s}]}".formatted(name, value));
        return timenet.run("up", Files.writeString(timenet.file("env.yaml"), file).toString());
    }

    private List<Instant> starts() {
        return nodes.stream().map(node -> node.status().orElseThrow().startedAt()).toList();
    }

    @Test
    @Order(2)
    void anUpgradeUnderLoadSurvivesItsSupervisorAndIsRolledBackOnRequest() throws Exception {
        long before = nodes.getFirst().height();
        JsonNode token = printedAccess().path("token");
        Path upgraded = sameFileWithImageAndHold("time-node:1.8.1");

        Load.during(
                timenet.start(Load.arguments(20)),
                () -> {
                    startAnUpgradeAndKillTheSupervisor();
                    assertThat(timenet.run("up", upgraded.toString()).succeeded().output())
                            .contains("RolloutHeld", "timenet promote");
                    assertThat(timenet.run("wait").exitCode()).as("held").isEqualTo(7);
                    assertThat(timenet.run("promote").succeeded().output())
                            .contains("RolloutPromoted", "RolloutComplete");
                });

        assertThat(nodes).allSatisfy(node -> assertThat(node.version()).isEqualTo("1.8.1"));
        TimeNetworkStatus after = status();
        assertThat(after.version()).isEqualTo("1.8.1");
        assertThat(after.history().getFirst().waves()).isEqualTo(MASTERNODES);
        assertThat(nodes.getFirst().height()).isGreaterThan(before);
        assertOneHash();

        rollBackBesideAPortScanner();

        assertJsonOpensTheNetwork(token);
        assertTheStatusOfAnIdleSupervisorIsCurrent();
    }

    private void rollBackBesideAPortScanner() {
        PortScanner.during(timenet.peerPorts(MASTERNODES), () -> timenet.run("rollback").succeeded());

        assertThat(nodes)
                .extracting(node -> node.status().orElseThrow())
                .allSatisfy(node -> {
                    assertThat(node.version()).isEqualTo("1.8.0");
                    assertThat(node.handshakes().failedWithStrangers()).isPositive();
                });
    }

    private void assertTheStatusOfAnIdleSupervisorIsCurrent() {
        NetworkFolder folder = new NetworkFolder(timenet.stateFolder());
        Eventually.await("an idle supervisor", () -> Files.exists(folder.idleMarker()));
        assertThat(requireNonNull(folder.status().rollout()).finalizedAt()).isNotNull();
        long observed = nodes.getFirst().height();
        Eventually.await("a further block", () -> nodes.getFirst().height() > observed);

        assertThat(requireNonNull(status().chain()).height()).isGreaterThan(observed);
    }

    private JsonNode printedAccess() throws IOException {
        return new JsonMapper()
                .readTree(
                        timenet.shell("./timenet up manifests/networks/testnet.yaml -o json 2>/dev/null")
                                .succeeded()
                                .output());
    }

    private void assertJsonOpensTheNetwork(JsonNode earlierToken) throws Exception {
        JsonNode access = printedAccess();

        assertThat(access.path("token")).as("the token outlives restarts").isEqualTo(earlierToken);
        assertThat(access.path("masternodes")).hasSize(MASTERNODES);
        assertThat(access.path("consoleUrl").asText()).contains("#key=");
        NodeAccess node =
                new NodeAccess(URI.create(access.path("rpcUrl").asText()), Optional.of(access.path("token").asText()));
        try (RpcClient client = new RpcClient(node)) {
            assertThat(client.call(Calls.genesis()).hash().toHex()).isEqualTo(access.path("chainId").asText());
        }
    }

    private void startAnUpgradeAndKillTheSupervisor() {
        RunningCommand upgrade = timenet.startProcess("upgrade", "--image", "time-node:1.8.1");
        Eventually.await(
                "a masternode with the new version",
                () -> nodes.stream().anyMatch(node -> node.version().equals("1.8.1")));
        assertThat(upgrade.terminate().output())
                .contains("it continues in the background", "timenet status --watch -n testnet");
        timenet.killSupervisor();
        assertThat(nodes).anySatisfy(node -> assertThat(node.version()).isEqualTo("1.8.0"));
    }

    private TimeNetworkStatus status() {
        return Optional.ofNullable(timenet.status().getStatus()).orElseThrow();
    }

    private Path sameFileWithImageAndHold(String image) throws IOException {
        String file =
                Files.readString(timenet.testnet())
                        .replace("time-node:1.8.0", image)
                        .replace("  rollout:\n", "  rollout:\n    canary: 1\n    promotion: Manual\n");
        return Files.writeString(timenet.file("changed.yaml"), file);
    }

    private void assertOneHash() {
        Eventually.await("one hash at one height", () -> Node.agree(nodes));
    }
}
