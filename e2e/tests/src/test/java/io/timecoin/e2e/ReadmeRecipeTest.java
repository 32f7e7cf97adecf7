package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.context.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the README's commands for "your own cluster" in a new clone of the last commit, so the real launcher builds it.
 *
 * <p>Only the registry's name is replaced. So that no public registry is needed, {@code TIMENET_BASE_IMAGE} names a
 * Java base image in the test's registry.
 */
@Tag("nightly")
@EnabledOnOs(value = OS.LINUX, disabledReason = "the recipe is for a Linux machine")
class ReadmeRecipeTest {
    private static final String EXAMPLE_REGISTRY = "registry.example";

    /** Far more than a first build and release take on a busy machine. */
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(40);

    private final Path folder;
    private final Path clone;

    ReadmeRecipeTest(@TempDir Path folder) {
        this.folder = folder;
        clone = folder.resolve("clone");
    }

    @Test
    void theRecipeStartsANetworkWhoseImagesComeFromTheRegistry() throws Exception {
        try (PullingCluster cluster = new PullingCluster(folder);
                LoopbackRegistry registry = new LoopbackRegistry(folder)) {
            Command.run("git", "clone", "--quiet", Launcher.HOME.toString(), clone.toString());
            List<String> recipe = recipe();
            assertThat(recipe).hasSize(3).last().asString().startsWith("kubectl get");
            Map<String, String> user =
                    Map.of(
                            "TIMENET_BASE_IMAGE", registry.pushBase(JavaBaseImage.builder()),
                            "KUBECONFIG", cluster.kubeconfig().toString());
            cluster.start(registry);

            String lastOutput = "";
            for (String line : recipe) {
                lastOutput = shell(line.replace(EXAMPLE_REGISTRY, registry.address()), user);
            }

            assertThat(lastOutput).containsPattern("(?m)^testnet +Running ");
            shell("kubectl -n time-system rollout status deployment/time-operator --timeout=5m", user);
            assertThat(runningImages("time-system", user)).containsOnly(pushedImage(registry, "time-operator"));
            assertThat(runningImages("default", user)).hasSize(4).containsOnly(pushedImage(registry, "time-node"));
        }
    }

    /** The first code block after the sentence that introduces the recipe. */
    private List<String> recipe() throws IOException {
        return Files.readAllLines(clone.resolve("README.md")).stream()
                .dropWhile(line -> !line.contains("your own cluster"))
                .dropWhile(line -> !line.startsWith("    "))
                .takeWhile(line -> line.startsWith("    "))
                .map(String::strip)
                .toList();
    }

    /** The repository and digest of each container of the running Pods, as the node reports them. */
    private List<String> runningImages(String namespace, Map<String, String> user) {
        String query =
                "kubectl -n %s get pods --field-selector=status.phase=Running -o jsonpath='{.items[*].status.containerStatuses[*].imageID}'"
                        .formatted(namespace);
        return List.of(shell(query, user).strip().split(" ", -1));
    }

    private static String pushedImage(LoopbackRegistry registry, String program) {
        String name = "time/" + program;
        return "%s/%s@%s"
                .formatted(
                        registry.address(), name, registry.manifestDigest(name, CurrentRelease.VERSION).orElseThrow());
    }

    /** Runs a line in the clone, isolated from the user's credentials, networks and images. */
    private String shell(String line, Map<String, String> user) {
        ProcessBuilder shell = new ProcessBuilder("bash", "-c", line).directory(clone.toFile());
        Map<String, String> environment = shell.environment();
        environment.putAll(user);
        environment.putAll(new Directories(folder.resolve("state"), folder.resolve("data")).asEnvironment());
        environment.put("DOCKER_CONFIG", folder.resolve("docker").toString());
        environment.put("KUBECACHEDIR", folder.resolve("kubectl").toString());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        System.out.println("$ " + line);
        CommandResult result = new RunningCommand(shell).finish(COMMAND_TIMEOUT);
        System.out.println(result.output());
        return result.succeeded().output();
    }
}
