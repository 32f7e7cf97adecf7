package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.cli.context.Directories;
import io.timecoin.cli.context.PortClaim;
import io.timecoin.cli.context.Processes;
import io.timecoin.crds.v1alpha1.ImageReference;
import io.timecoin.timenet.image.Architecture;
import io.timecoin.timenet.image.Distribution;
import io.timecoin.timenet.image.ImageBuild;
import io.timecoin.timenet.image.ImageStore;
import io.timecoin.timenet.image.Training;
import io.timecoin.timenet.state.Networks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the output of {@code timenet release} without access to a JDK or the checkout. */
@Order(2)
class ReleaseIT {
    @TempDir static Path folder;

    private final CurrentRelease release = CurrentRelease.get();

    @BeforeAll
    static void unpack() throws IOException {
        Path unpacked = Files.createDirectories(folder.resolve("unpacked"));
        Command.run("tar", "-xzf", CurrentRelease.get().file(".tar.gz").toString(), "-C", unpacked.toString());
    }

    @Test
    void checksumsHoldForAllFiles() throws IOException {
        String checked =
                Command.run("sh", "-c", "cd \"$0\" && sha256sum --check SHA256SUMS", release.dist().toString());

        assertThat(checked.lines()).hasSizeGreaterThanOrEqualTo(2).allMatch(line -> line.endsWith(": OK"));
    }

    @Test
    void theProgramsOfTheArchiveRunWithoutAJdk() {
        assertThat(installed("timenet", "--version")).startsWith("timenet 1.8.0");
        assertThat(installed("time-cli", "--version")).startsWith("time-cli 1.8.0");
        assertThat(installed("time-node", "--version")).startsWith("time-node 1.8.0");
    }

    @Test
    void aNodeOfTheArchiveHashesAndSigns() {
        Path key = folder.resolve("key.pem");

        assertThat(installed("time-node", "keys", "generate", key.toString())).contains("address: TIME0");
    }

    @Test
    void theArchiveHasTheExamplesAndBuildsTheOperatorsImage(@TempDir Path home) throws Exception {
        Path install = folder.resolve("unpacked/time-1.8.0");
        assertThat(install.resolve("share/doc/time-node/examples/testnet.yaml")).isNotEmptyFile();
        try (LoopbackRegistry images = new LoopbackRegistry(home)) {
            run(
                    install,
                    home,
                    "timenet",
                    "image",
                    "build",
                    images.address() + "/time-operator:1.8.0",
                    "--push",
                    "--base",
                    images.pushJava());

            assertThat(images.manifest("time-operator", "1.8.0")).isPresent();
        }
    }

    /** Only the OS name is faked. The native libraries are the Linux ones that a macOS build would fetch. */
    @Test
    void onMacOsAnImageForKindStandsOnALinuxJava(@TempDir Path home) throws Exception {
        Path install = folder.resolve("unpacked/time-1.8.0");
        Path natives = install.resolve("lib/time-coin").resolve(Distribution.NATIVES);
        Files.createSymbolicLink(
                natives.resolveSibling("native-" + Architecture.current().label()), natives.getFileName());
        Path archive = home.resolve("node.tar");
        try (LoopbackRegistry images = new LoopbackRegistry(home)) {
            ProcessBuilder build =
                    bare(
                            install,
                            home,
                            "timenet",
                            "image",
                            "build",
                            "time-node:1.8.0",
                            "--output=" + archive,
                            "--base=" + images.pushJava());
            build.environment().put("JAVA_TOOL_OPTIONS", "-Dos.name=Darwin");
            Command.run(build);
        }

        assertThat(Command.run("tar", "-xOf", archive.toString(), "config.json"))
                .contains("JAVA_VERSION=25", "\"Entrypoint\":[\"java\",")
                .doesNotContain("AOTCache");
    }

    /** Follows install.md, Upgrade to a new release. */
    @Test
    void aNetworkOfAnEarlierArchiveIsUpgradedAndOutlivesIt(@TempDir Path home) throws IOException {
        Path current = folder.resolve("unpacked/time-1.8.0");
        Path earlier = earlierArchive(current, home);
        Path manifest =
                Files.writeString(
                        home.resolve("network.yaml"),
                        """
                        apiVersion: time-coin.io/v1alpha1
                        kind: TimeNetwork
                        metadata: {name: testnet}
                        spec:
                          image: %s
                          chain: {network: Testnet, blockInterval: 1s}
                          masternodes: [{name: gold, tier: Gold, replicas: 3}]
                          rollout: {strategy: AllAtOnce}
                        """
                                .formatted(PreviousRelease.NODE_IMAGE));
        try (PortClaim ports = PortClaim.any(3)) {
            run(earlier, home, "timenet", "up", manifest.toString(), "--port-base=" + ports.block().base());

            assertThat(run(current, home, "timenet", "up")).contains("timenet upgrade --image time-node:1.8.0");
            assertThat(run(current, home, "timenet", "upgrade", "--image", "time-node:1.8.0"))
                    .contains("RolloutComplete: time-node:1.8.0")
                    .doesNotContain("same build");
            assertThat(Processes.runningFrom(earlier)).isEmpty();

            // Native libraries cannot be unpacked into this temporary directory, as with a noexec
            // mount.
            ProcessBuilder wallet = bare(current, home, "time-cli", "wallet", "create");
            wallet.environment().put("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + manifest);
            wallet.environment().put("TIME_WALLET_PASSPHRASE", "of a test");
            assertThat(Command.run(wallet)).contains("TIME0");
        } finally {
            if (!new Networks(Directories.of(Map.of(), home).networks()).all().isEmpty()) {
                run(current, home, "timenet", "down", "--data");
            }
        }
    }

    /**
     * Combines the previous release's programs with this archive's Java runtime. Building its own archive would take
     * minutes longer.
     */
    private static Path earlierArchive(Path current, Path home) throws IOException {
        Path previous = PreviousRelease.require().checkout();
        Path earlier = home.resolve("time-" + PreviousRelease.VERSION);
        Command.run("cp", "-R", current.toString(), earlier.toString());
        Path root = earlier.resolve("lib/time-coin");
        for (String part : Distribution.PRODUCT) {
            Command.run("rm", "-r", root.resolve(part).toString());
        }
        Command.run("rm", "-r", root.resolve(Distribution.NATIVES).toString());
        for (String part : PreviousRelease.PRODUCT) {
            Files.createDirectories(root.resolve(part).getParent());
            Command.run("cp", "-R", previous.resolve(part).toString(), root.resolve(part).toString());
        }
        Files.writeString(root.resolve(".timenet/version"), PreviousRelease.VERSION);
        Files.writeString(root.resolve(".timenet/commit"), PreviousRelease.COMMIT);
        new ImageBuild(
                        new ImageStore(Directories.of(Map.of(), home).images()),
                        Distribution.ofCheckout(root),
                        Training.NONE,
                        Clock.systemUTC())
                .build(ImageReference.parse(PreviousRelease.NODE_IMAGE), Map.of());
        return earlier;
    }

    @Test
    void everyCommandHasAManPage() throws IOException {
        Path pages = folder.resolve("unpacked/time-1.8.0/share/man/man1");

        assertThat(pages.resolve("timenet-image-build.1"))
                .content()
                .contains(".TH \"TIMENET\\-IMAGE\\-BUILD\" \"1\"", "\\-\\-env");
        assertThat(pages.resolve("time-cli-get-block.1")).exists();
        assertThat(pages.resolve("time-node-run.1")).exists();
    }

    @Test
    void theDebianPackageBringsAServiceAndKeepsItsKeys() throws IOException {
        Path debian = folder.resolve("debian");
        String unpack = "mkdir \"$1\" && cd \"$1\" && ar x \"$0\" && tar -xzf control.tar.gz";
        Command.run("sh", "-c", unpack, release.file(".deb").toString(), debian.toString());

        assertThat(debian.resolve("control"))
                .content()
                .contains("Version: 1.8.0\n")
                .containsPattern("Depends: .*libstdc\\+\\+6")
                .containsPattern("Installed-Size: \\d+\n");
        assertThat(debian.resolve("postinst")).isExecutable();
        assertThat(Command.run("tar", "-tzf", debian.resolve("data.tar.gz").toString()).lines())
                .contains(
                        "./usr/bin/time-node",
                        "./usr/share/doc/time-node/copyright",
                        "./usr/share/man/man1/time-node.1",
                        "./usr/lib/systemd/system/time-node.service")
                .noneMatch(path -> path.startsWith("./etc/"));
    }

    @Test
    void oneNameLeadsToTheImageOfEachProcessor() {
        JsonNode image = release.nodeIndex().at("/manifests/0");

        assertThat(image.at("/platform/os").asText()).isEqualTo("linux");
        assertThat(image.at("/platform/architecture").asText()).isIn("amd64", "arm64");
        assertThat(image.at("/size").asLong()).isPositive();
    }

    @Test
    void aNodeOfTheImageReportsTheVersionThatANetworkAsksFor() {
        assertThat(release.nodeConfig().at("/config/Env").valueStream().map(JsonNode::asText))
                .contains("TIME_VERSION=1.8.0");
    }

    /**
     * With HOME alone, a program would first print a notice if the user who runs the tests has a network or a wallet.
     */
    private static String installed(String program, String... arguments) {
        ProcessBuilder command = bare(folder.resolve("unpacked/time-1.8.0"), folder, program, arguments);
        command.environment().putAll(Directories.of(Map.of(), folder).asEnvironment());
        return Command.run(command);
    }

    private static String run(Path install, Path home, String program, String... arguments) throws IOException {
        return Command.run(bare(install, home, program, arguments));
    }

    private static ProcessBuilder bare(Path install, Path home, String program, String... arguments) {
        List<String> command = new ArrayList<>(List.of(install.resolve("bin/" + program).toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder bare = new ProcessBuilder(command);
        bare.environment().clear();
        bare.environment().put("PATH", "/usr/bin:/bin");
        bare.environment().put("HOME", home.toString());
        return bare;
    }
}
