package io.timecoin.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a release installs on a cluster. */
class OperatorFilesTest {
    private static final YAMLMapper YAML = new YAMLMapper();

    @TempDir private Path folder;
    private String version = "";

    @BeforeEach
    void write() throws IOException {
        // Helm takes the image's tag from here, and VersionTest keeps it equal to the project's.
        version = YAML.readTree(new File("../../manifests/chart/Chart.yaml")).path("appVersion").asText();
        new OperatorFiles(Path.of("../.."), version, Optional.of("r.example")).write(folder, Instant.EPOCH);
    }

    @Test
    @Tag("slow")
    void fileKustomizationAndChartInstallTheSame() throws IOException {
        require("kubectl");
        Map<String, JsonNode> file = objects(Files.readString(folder.resolve("install.yaml")));

        Map<String, JsonNode> kustomized = objects(run(List.of("kubectl", "kustomize", "../../manifests/operator")));
        Map<String, JsonNode> chart = objects(chart("time-system", "{}"));

        setImage(kustomized, "r.example/time-operator:" + version);
        assertThat(file).isEqualTo(kustomized).hasSizeGreaterThan(8);
        file.remove("Namespace time-system");
        assertThat(chart.keySet()).isEqualTo(file.keySet());
        chart.forEach((name, object) ->
                assertThat(object)
                        .as("%s of manifests/chart/templates and of manifests/operator", name)
                        .isEqualTo(file.get(name)));
    }

    @Test
    @Tag("slow")
    void theComponentLetsABaseAndItsOverlaySetTheImageOfANetwork() throws IOException {
        require("kubectl");
        Path base = Files.createDirectory(folder.resolve("base"));
        Path overlay = Files.createDirectory(folder.resolve("overlay"));
        Path manifests = Path.of("../../manifests").toRealPath();
        Files.copy(manifests.resolve("networks/testnet.yaml"), base.resolve("testnet.yaml"));
        String plain =
                "resources: [testnet.yaml]\nimages: [{name: time-node, newName: r.example/node, newTag: 9.0.0}]\n";
        String component = base.toRealPath().relativize(manifests.resolve("kustomize")).toString();
        String pinned = "9.0.1@sha256:" + "ab".repeat(32);

        assertThat(kustomizedImage(base, plain)).isEqualTo("time-node:" + version);
        assertThat(kustomizedImage(base, plain + "components: [" + component + "]")).isEqualTo("r.example/node:9.0.0");
        assertThat(
                        kustomizedImage(
                                overlay,
                                "resources: [../base]\nimages: [{name: r.example/node, newTag: '%s'}]"
                                        .formatted(pinned)))
                .isEqualTo("r.example/node:" + pinned);
    }

    private String kustomizedImage(Path directory, String kustomization) throws IOException {
        Files.writeString(directory.resolve("kustomization.yaml"), kustomization);
        return YAML.readTree(run(List.of("kubectl", "kustomize", directory.toString()))).at("/spec/image").asText();
    }

    @Test
    @Tag("slow")
    void aChartForSomeNamespacesGivesRightsInThoseAlone() throws IOException {
        Map<String, JsonNode> chart =
                objects(
                        chart(
                                "coins",
                                "{\"watchNamespaces\": [\"a\", \"b\"], \"monitoring\": true, \"monitoringLabels\": {\"release\": \"p\"}}"));

        assertThat(chart)
                .containsKeys(
                        "RoleBinding a/time-operator-watch",
                        "RoleBinding b/time-operator-watch",
                        "Deployment coins/time-operator",
                        "PrometheusRule time-masternodes",
                        "PodMonitor time-operator",
                        "ConfigMap time-masternodes-dashboard")
                .doesNotContainKey("ClusterRoleBinding time-operator");
        assertThat(chart.values())
                .filteredOn(object -> object.at("/metadata/labels/release").asText().equals("p"))
                .hasSize(2);
        assertThat(chart.values()).anyMatch(object -> object.findValuesAsText("value").contains("a,b"));
    }

    @Test
    @Tag("slow")
    void twoReleasesShareNoObjectAndEachBindsItsOwnRoles() throws IOException {
        Map<String, JsonNode> first = objects(chart("a", "{watchNamespaces: [a]}"));
        Map<String, JsonNode> second = objects(chart("b", "{watchNamespaces: [b], skipSharedObjects: true}"));

        assertThat(first)
                .containsKeys("CustomResourceDefinition timenetworks.time-coin.io", "ClusterRole timenetworks-view");
        assertThat(second.keySet()).doesNotContainAnyElementsOf(first.keySet());
        assertThat(second.values())
                .filteredOn(object -> object.at("/roleRef/kind").asText().equals("ClusterRole"))
                .hasSize(2)
                .allMatch(binding -> second.containsKey("ClusterRole " + binding.at("/roleRef/name").asText()));
    }

    @Test
    @Tag("slow")
    void theChartTakesTheUsualValuesOfAPod() throws IOException {
        String values =
                """
                replicaCount: 1
                imagePullSecrets: [{name: a}, b]
                nodeSelector: {pool: system}
                tolerations: [{operator: Exists}]
                podLabels: {team: coins}
                """;

        JsonNode deployment = deployment(values);

        assertThat(deployment.at("/spec/replicas").asInt()).isOne();
        assertThat(deployment.at("/spec/template/metadata/labels/team").asText()).isEqualTo("coins");
        JsonNode pod = deployment.at("/spec/template/spec");
        assertThat(pod.path("imagePullSecrets").findValuesAsText("name")).containsExactly("a", "b");
        assertThat(pod.at("/nodeSelector/pool").asText()).isEqualTo("system");
        assertThat(pod.at("/tolerations/0/operator").asText()).isEqualTo("Exists");
    }

    @Test
    @Tag("slow")
    void asASubchartItTakesTheParentsPullSecrets() throws IOException {
        JsonNode deployment = deployment("{enabled: true, global: {imagePullSecrets: [shared]}}");

        assertThat(deployment.at("/spec/template/spec/imagePullSecrets/0/name").asText()).isEqualTo("shared");
    }

    @Test
    void theSchemaAllowsEveryValueAndTheConditionOfAParentChart() throws IOException {
        JsonNode schema = YAML.readTree(new File("../../manifests/chart/values.schema.json"));
        JsonNode values = YAML.readTree(new File("../../manifests/chart/values.yaml"));

        assertThat(schema.path("properties").fieldNames())
                .toIterable()
                .contains("enabled")
                .containsAll(values::fieldNames);
    }

    @Test
    void theChartAllowsTheOldestKubernetesThatTheManualNames() throws IOException {
        JsonNode chart = YAML.readTree(new File("../../manifests/chart/Chart.yaml"));
        String oldest = chart.path("kubeVersion").asText().replaceAll(">=(.*)\\.0-0", "$1");

        assertThat(Path.of("../..", "docs", "install.md")).content().contains("Kubernetes " + oldest + " or newer");
    }

    private JsonNode deployment(String values) throws IOException {
        return Objects.requireNonNull(objects(chart("coins", values)).get("Deployment coins/time-operator"));
    }

    /** Renders the chart with these overrides of its default values. */
    private String chart(String namespace, String values) throws IOException {
        require("helm");
        Path archive = folder.resolve("time-operator-" + version + ".tgz");
        assertThat(run(List.of("tar", "-tvzf", archive.toString())).lines())
                .as("entries of the chart, of which none may be a link")
                .noneMatch(entry -> entry.startsWith("l"));
        Path overrides = Files.writeString(folder.resolve("values.yaml"), values);
        return run(
                List.of(
                        "helm",
                        "template",
                        "time-operator",
                        archive.toString(),
                        "--skip-tests",
                        "--namespace",
                        namespace,
                        "--values",
                        overrides.toString()));
    }

    /** Objects by kind, namespace and name, without what only Helm or its default values add. */
    private static Map<String, JsonNode> objects(String documents) throws IOException {
        Map<String, JsonNode> objects = new TreeMap<>();
        String counts = documents.replaceAll("(?m)(imum: \\d+)\\.0$", "$1");
        try (var read = YAML.readerFor(JsonNode.class).<JsonNode>readValues(counts)) {
            for (JsonNode object : read.readAll()) {
                if (object instanceof ObjectNode found) {
                    found.withObject("/metadata/annotations").remove("helm.sh/resource-policy");
                    container(found)
                            .ifPresent(container -> {
                                if (container.toString().contains("JOSDK_ALL_NAMESPACES")) {
                                    container.remove("env");
                                }
                            });
                    String space = found.at("/metadata/namespace").asText();
                    String name = (space.isEmpty() ? "" : space + "/") + found.at("/metadata/name").asText();
                    objects.put(found.path("kind").asText() + " " + name, found);
                }
            }
        }
        return objects;
    }

    private static Optional<ObjectNode> container(JsonNode object) {
        return object.at("/spec/template/spec/containers/0") instanceof ObjectNode found
                ? Optional.of(found)
                : Optional.empty();
    }

    private static void setImage(Map<String, JsonNode> objects, String image) {
        objects.values().forEach(object -> container(object).ifPresent(found -> found.put("image", image)));
    }

    private static void require(String program) {
        Assumptions.assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, program))),
                "needs " + program + " in PATH");
    }

    /** Returns only standard output, because warnings are not YAML. */
    private String run(List<String> command) throws IOException {
        Path errors = folder.resolve("errors");
        Process process = new ProcessBuilder(command).redirectError(errors.toFile()).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue()).as("%s said: %s", command, Files.readString(errors)).isZero();
        return said;
    }
}
