package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.timecoin.node.status.NodeStatus;
import io.timecoin.timenet.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Faults seen in production, each reproduced once with real processes, sockets and disks; the simulator covers their
 * variations. All tests share one network of four masternodes.
 */
abstract class FaultScenarios {
    private static final List<String> NAMES = List.of("gold-0", "silver-0", "bronze-0", "free-0");

    /** Just enough for a chain of a few hundred blocks. */
    private static final String DISK_SIZE = "48m";

    private final Timenet timenet;
    private final List<Node> nodes;
    private final List<NodeProcess> processes;

    FaultScenarios(Timenet timenet) {
        this.timenet = timenet;
        NetworkFolder network = new NetworkFolder(timenet.stateFolder());
        processes = NAMES.stream().map(network::node).map(NodeProcess::new).toList();
        List<Node> bySlot = timenet.nodes(NAMES.size());
        nodes = NAMES.stream().map(name -> named(bySlot, name)).toList();
    }

    private static Node named(List<Node> nodes, String name) {
        return nodes.stream().filter(node -> text(node, NodeStatus::name).equals(name)).findFirst().orElseThrow();
    }

    @AfterEach
    void allGoOnWithOneHash() {
        awaitBlocks(nodes, 2);
        Eventually.await("one hash at one height", () -> Node.agree(nodes));
        // Two voters without their locks would stop payments until a recovery, so the next fault must wait.
        Eventually.await("every voter to approve payments", () -> nodes.stream().allMatch(FaultScenarios::approves));
    }

    private static boolean approves(Node node) {
        return node.status().filter(status -> status.payments().approves()).isPresent();
    }

    @Test
    void halfCutOffDecidesNothingAndGoesOn() throws IOException {
        List<NodeProcess> half = processes.subList(2, 4);
        half.forEach(NodeProcess::freeze);
        long stopped = nodes.getFirst().height();
        try {
            long seconds = uptimeSeconds(nodes.getFirst());
            Eventually.await("the slots of three blocks", () -> uptimeSeconds(nodes.getFirst()) > seconds + 6);
            assertThat(nodes.getFirst().height()).isLessThanOrEqualTo(stopped + 1);
            assertTheReportNamesTheSilentNodesAndNoSecret();
        } finally {
            half.forEach(NodeProcess::thaw);
        }
    }

    private void assertTheReportNamesTheSilentNodesAndNoSecret() throws IOException {
        Path zip = Files.createTempDirectory(timenet.file(""), "report").resolve("report.zip");

        timenet.run("report", zip.toString()).succeeded();

        Map<String, String> entries = Zip.read(zip);
        assertThat(entries.get("summary.txt")).contains("Not collected:", "bronze-0", "free-0");
        assertThat(entries)
                .containsKeys("nodes/gold-0/metrics.txt", "nodes/free-0/current.log")
                .doesNotContainKey("nodes/free-0/metrics.txt");
        assertThat(entries.toString()).doesNotContain(secrets());
    }

    /** The lines of the network's keys and cookies, except PEM markers. */
    private List<String> secrets() throws IOException {
        List<String> lines = new ArrayList<>();
        lines.addAll(Files.readAllLines(timenet.stateFolder().resolve("funding.pem")));
        for (NodeProcess process : processes) {
            lines.addAll(Files.readAllLines(process.folder().key()));
            lines.addAll(Files.readAllLines(process.folder().cookie()));
        }
        lines.removeIf(line -> line.startsWith("-----"));
        return lines;
    }

    @Test
    void aLostDiskUnderTheSameKey() {
        timenet.run("stop", "bronze-0").succeeded();
        processes.get(2).loseDisk();
        awaitBlocks(List.of(nodes.get(0), nodes.get(1), nodes.get(3)), 2);

        timenet.run("start", "bronze-0").succeeded();

        awaitCaughtUp(nodes.get(2));
        long height = nodes.getFirst().height();
        Eventually.await("it signs again", () -> lastSigned("bronze-0") > height);
    }

    @Test
    void twoProcessesWithOneKey() throws IOException {
        assumeTrue(Files.isDirectory(Path.of("/proc/self")), "needs /proc to copy a process");
        Path data = Files.createDirectories(timenet.file("twin/data"));
        Process twin = processes.get(3).startTwin(data);
        try {
            awaitBlocks(nodes.subList(0, 3), 10);
            assertThat(twin.isAlive()).as("the second process runs").isTrue();
        } finally {
            twin.destroyForcibly().onExit().join();
        }

        awaitCaughtUp(nodes.get(3));
    }

    @Test
    void aFullDisk() throws IOException {
        timenet.run("stop", "gold-0").succeeded();
        NodeProcess gold = processes.getFirst();
        gold.loseDisk();
        Path data = Files.createDirectories(gold.folder().data());
        assumeTrue(
                mounts("mount", "-t", "tmpfs", "-o", "size=" + DISK_SIZE, "tmpfs", data.toString()),
                "needs the right to mount a small disk");
        try {
            timenet.run("start", "gold-0").succeeded();
            awaitCaughtUp(nodes.getFirst());
            Path filler = data.resolve("filler");
            NodeProcess.exitCode("dd", "if=/dev/zero", "of=" + filler, "bs=1M");
            // The running node's preallocated log would last for minutes, but a new process needs
            // space immediately.
            gold.kill();
            Eventually.await("the line that says so", () -> log(gold).contains("no space is left on the disk"));
            awaitBlocks(nodes.subList(1, 4), 5);

            Files.delete(filler);
            awaitCaughtUp(nodes.getFirst());
        } finally {
            timenet.run("stop", "gold-0");
            gold.kill();
            Eventually.await("the end of gold-0", () -> gold.running().isEmpty());
            NodeProcess.run("umount", data.toString());
            timenet.run("start", "gold-0").succeeded();
        }
    }

    private boolean mounts(String... command) {
        boolean mounted = NodeProcess.exitCode(command) == 0;
        if (!mounted) {
            timenet.run("start", "gold-0").succeeded();
        }
        return mounted;
    }

    private static String log(NodeProcess process) {
        try {
            return Files.readString(process.folder().log());
        } catch (IOException unreadable) {
            return "";
        }
    }

    private void awaitBlocks(List<Node> some, int count) {
        long goal = nodes.stream().mapToLong(Node::height).max().orElse(0) + count;
        Eventually.await("height " + goal + " at " + some, () -> some.stream().allMatch(node -> node.height() >= goal));
    }

    private void awaitCaughtUp(Node node) {
        long goal = nodes.stream().mapToLong(Node::height).max().orElse(0);
        Eventually.await(
                node + " at height " + goal + " and synced",
                () -> node.height() >= goal && node.status().filter(NodeStatus::synced).isPresent());
    }

    /** The last height that a masternode signed, as seen by the first node. */
    private long lastSigned(String name) {
        return nodes.getFirst().status().stream()
                .flatMap(status -> status.consensus().members().stream())
                .filter(member -> member.name().equals(name))
                .mapToLong(NodeStatus.MemberActivity::lastSignedHeight)
                .findFirst()
                .orElse(-1);
    }

    private static String text(Node node, Function<NodeStatus, String> field) {
        return node.status().map(field).orElse("");
    }

    private static long uptimeSeconds(Node node) {
        return node.status().map(status -> status.uptime().toSeconds()).orElse(-1L);
    }
}
