package io.timecoin.timenet.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.timecoin.cli.Poller;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.operator.platform.kubernetes.ApiServerPrograms;
import io.timecoin.operator.platform.kubernetes.ControlPlane;
import io.timecoin.timenet.kubernetes.kubeconfig.Kubeconfigs;
import io.timecoin.timenet.platform.ManifestLoader;
import io.timecoin.timenet.platform.ProposedChange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * On a real API server, {@code up} does what {@code plan} has shown, whichever tools have changed the network before.
 * No operator runs, so every wait ends by its timeout.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class PlanEqualsUpTest {
    private static final int STEPS = 12;
    private static final String ENDORSED = "a".repeat(64);

    /** What a manifest may have or lack: a list's item, a block, a default's other value, a map's entry. */
    private static final List<Consumer<ObjectNode>> OPTIONAL =
            List.of(
                    spec ->
                            spec.withArray("/masternodes")
                                    .add(FakeApiServer.parse("{name: spare, tier: None, replicas: 1}")),
                    spec -> spec.set("backup", FakeApiServer.parse("{schedule: '@daily', claimName: backups}")),
                    spec ->
                            spec.withArray("/networkPolicy/p2pFrom")
                                    .add(FakeApiServer.parse("ipBlock: {cidr: 203.0.113.0/24}")),
                    spec -> spec.withObject("/rollout").put("canary", 2),
                    spec -> spec.withObject("/rollout/gates").put("interval", "7s"),
                    spec -> spec.withObject("/masternodes/0/labels").put("team", "blue"),
                    spec ->
                            spec.withArray("/masternodes/0/env")
                                    .add(FakeApiServer.parse("{name: TIME_LOG_LEVEL, value: debug}")),
                    spec -> spec.putNull("console"));

    private static final List<String> PATCHES =
            List.of(
                    "{spec: {rollout: {paused: true, historyLimit: 3}}}",
                    "{spec: {inheritedMetadata: {labels: {team: pay}}}}",
                    "{spec: {backup: {schedule: '@hourly', claimName: other, keep: 2}}}",
                    "{spec: {recovery: {lost: [gold-7]}}}",
                    "{spec: {endorse: [" + ENDORSED + "]}}");

    private ControlPlane server;
    private Places places;
    private KubernetesClient client;
    private final List<AutoCloseable> started = new ArrayList<>();

    @BeforeAll
    void start(@TempDir Path home) throws IOException {
        ApiServerPrograms programs = ApiServerPrograms.find();
        assumeTrue(programs.folder().isPresent(), programs.missing());
        server = new ControlPlane(programs.folder().orElseThrow());
        started.add(server);
        places = new Places(home);
        started.add(places);
        client = Kubeconfigs.read(places.write("real", server.kubeconfig())).connect(places.context);
        started.add(client);
        places.write("viewer", server.kubeconfig().replace("user: {token", "user: {as: viewer, token"));
        server.kubectl("apply", "--server-side", "-k", "../../manifests/operator");
        server.kubectl(
                "-n",
                "time-system",
                "patch",
                "deployment/time-operator",
                "--subresource=status",
                "--type=merge",
                "-p",
                FakeApiServer.parse(
                                "status: {observedGeneration: 1, replicas: 2, updatedReplicas: 2, readyReplicas: 2, availableReplicas: 2}")
                        .toString());
        server.kubectl("create", "role", "viewer", "--verb=get,list", "--resource=configmaps,pods");
        server.kubectl("create", "rolebinding", "configs", "--role=viewer", "--user=viewer");
        server.kubectl("create", "rolebinding", "networks", "--clusterrole=timenetworks-view", "--user=viewer");
        assertThat(
                        Poller.until(
                                ControlPlane.STARTUP_TIMEOUT,
                                () -> server.kubectl("get", "tnet").contains("No resources")))
                .isTrue();
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable one : started) {
            one.close();
        }
    }

    /** Every push runs the first four. */
    static IntStream seeds() {
        return IntStream.range(0, Boolean.getBoolean("matrices.sampled") ? 4 : 12);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void afterAnyStoryUpDoesWhatThePlanShows(int seed) throws IOException {
        Random random = new Random(new Random(seed).nextLong());
        String name = "story" + seed;
        List<String> story = new ArrayList<>();
        kubectl(write(manifest(name, random)), seed % 2 == 0 ? "apply" : "create");
        for (int step = 0; step < STEPS; step++) {
            ObjectNode manifest = manifest(name, random);
            String file = write(manifest);
            String patch = FakeApiServer.parse(PATCHES.get(random.nextInt(PATCHES.size()))).toString();
            story.add(manifest.path("spec").toString());
            story.add(
                    switch (step == STEPS - 1 ? 7 : random.nextInt(9)) {
                        case 0 -> "apply: " + kubectl(file, "apply");
                        case 1 -> "server-side: " + kubectl(file, "apply", "--server-side", "--force-conflicts");
                        case 2 -> "replace: " + kubectl(file, "replace");
                        case 3, 4 -> patch + server.kubectl("patch", "tnet", name, "--type=merge", "-p", patch);
                        case 5 ->
                                "upgrade: " + timenet("upgrade --timeout 1ms -n " + name + " " + Places.NEWER).output();
                        default -> "up: " + planAndUp(name, file, String.join("\n", story));
                    });
        }
    }

    /** Returns the plan. */
    private JsonNode planAndUp(String name, String file, String story) {
        JsonNode before = stored(name);
        JsonNode plan = plan(file, "real");
        assertThat(stored(name)).as("a plan changes nothing").isEqualTo(before);

        Places.Run up = timenet("up --timeout 1ms " + file);

        assertThat(up.code()).as("%s%n%s%n%s", story, plan, up.output()).isEqualTo(4);
        TimeNetwork after = TimeNetworkCodec.fromTree(stored(name));
        assertThat(texts(plan.path("fields")))
                .as(story)
                .isEqualTo(ProposedChange.differences(TimeNetworkCodec.fromTree(before), after));
        // Apart from what the plan keeps, the spec is that of the file.
        assertThat(
                        ProposedChange.differences(new ManifestLoader().read(Path.of(file), _ -> {}), after).stream()
                                .map(PlanEqualsUpTest::fieldOf))
                .as(story)
                .containsExactlyInAnyOrderElementsOf(
                        texts(plan.path("kept")).stream().map(PlanEqualsUpTest::fieldOf).toList());
        for (String field : List.of("/spec/recovery", "/spec/endorse")) {
            assertThat(stored(name).at(field)).as(story).isEqualTo(before.at(field));
        }
        return plan;
    }

    @Test
    void aSavedNetworkIsAppliedAlsoAfterAChangeAndAfterItsLoss() throws IOException {
        kubectl(write(plain("saved")), "apply");
        ObjectNode saved = stored("saved");
        saved.withObject("/spec/rollout").put("canary", 2);
        String file = write(saved);
        server.kubectl("annotate", "tnet", "saved", "note=later");

        assertThat(texts(planAndUp("saved", file, "").path("fields")))
                .singleElement()
                .asString()
                .startsWith("spec.rollout.canary");

        server.kubectl("delete", "tnet", "saved");
        assertThat(plan(file, "real").path("isNew").asBoolean()).isTrue();
        timenet("up --timeout 1ms " + file);
        assertThat(stored("saved").path("spec")).isEqualTo(saved.path("spec"));
    }

    @Test
    void upOwnsOnlyTheFieldsOfItsFileAndAConflictNamesTimenet() throws IOException {
        ObjectNode manifest = plain("owned");
        kubectl(write(manifest), "create");
        timenet("up --timeout 1ms " + write(manifest));

        manifest.withObject("/spec/rollout").put("canary", 2);
        assertThat(kubectl(write(manifest), "apply", "--server-side")).contains("serverside-applied");

        timenet("upgrade --timeout 1ms -n owned " + Places.NEWER);
        assertThat(kubectl(write(manifest), "apply", "--server-side")).contains("conflict with \"timenet-edit\"");
    }

    @Test
    void endorsementsGoWithTheFileThatBroughtThem() throws IOException {
        ObjectNode manifest = plain("endorsing");
        manifest.withArray("/spec/endorse").add(ENDORSED);
        timenet("up --timeout 1ms " + write(manifest));
        String without = write(plain("endorsing"));

        assertThat(texts(plan(without, "real").path("fields"))).singleElement().asString().startsWith("spec.endorse");
        timenet("up --timeout 1ms " + without);

        assertThat(stored("endorsing").path("spec").has("endorse")).isFalse();
    }

    @Test
    void aUserWhoMayNotPatchGetsTheSamePlanAndIsToldThatItIsLocal() throws IOException {
        ObjectNode manifest = plain("viewed");
        OPTIONAL.forEach(part -> part.accept(manifest.withObject("/spec")));
        manifest.withArray("/spec/endorse").add(ENDORSED);
        kubectl(write(manifest), "apply");
        String file = write(plain("viewed"));

        assertThat(plan(file, "viewer")).isEqualTo(plan(file, "real"));
        assertThat(places.run("plan --on current --kubeconfig ~/viewer " + file).output())
                .contains("computed locally", "permission", "keep      spec.endorse");
        assertThat(timenet("plan " + file).output()).doesNotContain("computed locally");
    }

    @Test
    void whatAdmissionControlRefusesThePlanRefusesToo() throws IOException {
        kubectl(write(plain("guarded")), "apply");
        kubectl(
                write(
                        FakeApiServer.parse(
                                """
                                apiVersion: admissionregistration.k8s.io/v1
                                kind: ValidatingAdmissionPolicy
                                metadata: {name: guard}
                                spec:
                                  matchConstraints: {resourceRules: [{apiGroups: [time-coin.io], apiVersions: ['*'], operations: [UPDATE], resources: [timenetworks], resourceNames: [guarded]}]}
                                  validations: [{expression: 'object.spec == oldObject.spec', message: frozen for the holidays, reason: Forbidden}]
                                """)),
                "apply");
        kubectl(
                write(
                        FakeApiServer.parse(
                                """
                                apiVersion: admissionregistration.k8s.io/v1
                                kind: ValidatingAdmissionPolicyBinding
                                metadata: {name: guard}
                                spec: {policyName: guard, validationActions: [Deny]}
                                """)),
                "apply");
        ObjectNode changed = plain("guarded");
        changed.withObject("/spec/rollout").put("canary", 2);
        String file = write(changed);
        JsonNode before = stored("guarded");

        assertThat(
                        Poller.until(
                                ControlPlane.STARTUP_TIMEOUT,
                                () -> kubectl(file, "apply", "--dry-run=server").contains("holidays")))
                .isTrue();

        assertThat(plan(file, "real").path("refused").toString()).contains("frozen for the holidays");
        assertThat(timenet("up --timeout 1ms " + file).output()).contains("frozen for the holidays");
        assertThat(stored("guarded")).isEqualTo(before);
    }

    private static ObjectNode plain(String name) {
        return FakeApiServer.parse(Places.manifest("name: " + name, Places.STABLE));
    }

    private static ObjectNode manifest(String name, Random random) {
        ObjectNode manifest = plain(name);
        OPTIONAL.stream().filter(_ -> random.nextBoolean()).forEach(part -> part.accept(manifest.withObject("/spec")));
        return manifest;
    }

    private String write(JsonNode manifest) throws IOException {
        return places.write("manifest.json", manifest.toString()).toString();
    }

    private String kubectl(String file, String... command) {
        return server.kubectl(Stream.concat(Stream.of(command), Stream.of("-f", file)).toArray(String[]::new));
    }

    private Places.Run timenet(String line) {
        return places.run(line + " --on current --kubeconfig ~/real");
    }

    /** Notices precede the JSON. */
    private JsonNode plan(String file, String kubeconfig) {
        String output =
                places.run("plan -o json --on current --kubeconfig ~/%s %s".formatted(kubeconfig, file)).output();
        return FakeApiServer.parse(output.substring(output.indexOf("{\n")));
    }

    private ObjectNode stored(String name) {
        return FakeApiServer.parse(client.raw("/apis/time-coin.io/v1alpha1/namespaces/default/timenetworks/" + name));
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }

    private static String fieldOf(String line) {
        return line.substring(0, line.indexOf(':'));
    }
}
