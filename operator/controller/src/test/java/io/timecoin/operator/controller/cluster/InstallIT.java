package io.timecoin.operator.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.operator.controller.jobs.AgeKey;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.operator.rollout.simulation.Behaviour;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code kubectl apply -k manifests/operator}, and the operator running with the RBAC permissions that it grants. */
@ExtendWith(ApiServer.class)
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
class InstallIT {
    private static final Path MANIFESTS = Path.of("../../manifests");

    @BeforeAll
    static void install(ApiServer.Running server) {
        assertThat(server.install()).contains("deployment.apps/time-operator serverside-applied");
    }

    @Nested
    @SharedSetUp
    class OnOneNetwork {
        @AutoClose private TestCluster cluster;

        @BeforeAll
        void bootstrap(ApiServer.Running server) {
            cluster = TestCluster.installed(server, ScalingIT.FOUR);
            cluster.bootstrap(ScalingIT.FOUR);
        }

        @Test
        @Order(1)
        void rbacSufficesForAMasternodeToJoinAndLeave() {
            ScalingIT.scaleGold(cluster, 3);
            ScalingIT.awaitMembers(cluster, 5);
            ScalingIT.scaleGold(cluster, 2);

            ScalingIT.awaitMembers(cluster, 4);
            cluster.awaitTrue("four Pods", () -> cluster.podIds().size() == 4);
        }

        @Test
        @Order(2)
        void rbacSufficesForTheWholeLifecycle() {
            cluster.apply(ScalingIT.FOUR.replace(":1.0.0", ":1.1.0"), Behaviour.GOOD);
            cluster.await("upgraded", status -> "1.1.0".equals(status.version()));
            cluster.apply(
                    ScalingIT.FOUR
                            .replace(":1.0.0", ":1.1.0")
                            .replace("rollout:", "networkPolicy: {enabled: false}\n  rollout:"),
                    Behaviour.GOOD);

            cluster.awaitTrue("without a policy", () -> cluster.all(NetworkPolicy.class).isEmpty());
            assertThat(cluster.status().phase()).isEqualTo(Phase.RUNNING);
        }
    }

    @Test
    void deploymentMeetsTheRestrictedPodSecurityStandard(ApiServer.Running server) {
        String printed =
                server.kubectl(
                        "apply", "--server-side", "--force-conflicts", "-k", MANIFESTS.resolve("operator").toString());

        assertThat(printed).doesNotContain("Warning", "error");
        Deployment deployment =
                server.admin().apps().deployments().inNamespace("time-system").withName("time-operator").get();
        assertThat(deployment.getSpec().getReplicas()).isEqualTo(2);
    }

    @Test
    void singleNamespaceInstallNeedsNoClusterPermissionsAndFitsItsQuota(ApiServer.Running server) {
        String install =
                server.kubectl(
                        "kustomize",
                        "--load-restrictor=LoadRestrictionsNone",
                        MANIFESTS.resolve("operator-one-namespace").toString());
        assertThat(install)
                .contains("kind: RoleBinding")
                .doesNotContain("kind: ClusterRole", "kind: ClusterRoleBinding");
        try (TestCluster cluster =
                new TestCluster(
                        server,
                        TestCluster.YAML,
                        namespace -> {
                            server.apply(install.replace("time-system", namespace));
                            return server.clientOf(namespace, "time-operator");
                        })) {
            cluster.limit(everyThing(cluster.namespace()));
            try (KubernetesClient operator = server.clientOf(cluster.namespace(), "time-operator")) {
                assertThatThrownBy(() -> operator.nodes().list()).hasMessageContaining("forbidden");
            }

            cluster.bootstrap();
            cluster.apply(TestCluster.YAML.replace(":1.0.0", ":1.1.0"), Behaviour.GOOD);

            cluster.await("upgraded", status -> "1.1.0".equals(status.version()));
            assertThat(podOfOperator(cluster).getMetadata().getName()).isEqualTo("operator");
        }
    }

    /**
     * A quota on all commonly limited resources, because objects that omit one of them are rejected. Usage never
     * decreases here.
     */
    private static ResourceQuota everyThing(String namespace) {
        Map<String, Quantity> most =
                Map.of(
                        "pods", new Quantity("20"),
                        "requests.cpu", new Quantity("4"),
                        "requests.memory", new Quantity("8Gi"),
                        "limits.memory", new Quantity("8Gi"),
                        "persistentvolumeclaims", new Quantity("4"),
                        "requests.storage", new Quantity("40Gi"));
        Map<String, Quantity> used = new HashMap<>(most);
        used.replaceAll((_, _) -> new Quantity("0"));
        return new ResourceQuotaBuilder()
                .withNewMetadata()
                .withName("team")
                .withNamespace(namespace)
                .endMetadata()
                .withNewSpec()
                .withHard(most)
                .endSpec()
                .withNewStatus()
                .withHard(most)
                .withUsed(used)
                .endStatus()
                .build();
    }

    /** Creates the Pod that the Deployment would create, subject to the namespace's quota and policy. */
    private static Pod podOfOperator(TestCluster cluster) {
        PodTemplateSpec template =
                cluster.client
                        .apps()
                        .deployments()
                        .inNamespace(cluster.namespace())
                        .withName("time-operator")
                        .get()
                        .getSpec()
                        .getTemplate();
        return cluster.client
                .resource(
                        new PodBuilder()
                                .withNewMetadata()
                                .withName("operator")
                                .withNamespace(cluster.namespace())
                                .endMetadata()
                                .withSpec(template.getSpec())
                                .build())
                .dryRun()
                .create();
    }

    @ParameterizedTest
    @ValueSource(strings = {"testnet", "mixed-tiers", "mainnet"})
    void everyExampleNetworkAndItsObjectsAreAccepted(String example, ApiServer.Running server, @TempDir Path folder)
            throws IOException, GeneralSecurityException {
        String own = Address.of(MasternodeKey.generate().publicKey(), NetworkType.MAINNET).toString();
        String text = Files.readString(MANIFESTS.resolve("networks/" + example + ".yaml"));
        String filledIn =
                text.replaceAll("TIME1ChangeThis\\w+", own)
                        .replace(
                                "# keyRecipients: [age1...]", "keyRecipients: [" + AgeKey.generate().recipient() + "]");
        Path edited = Files.writeString(folder.resolve("network.yaml"), filledIn);
        try (TestCluster cluster = new TestCluster(server)) {
            // The examples have masternodes that the scripted nodes do not know.
            cluster.stopControllers();
            String printed = server.kubectl("apply", "-n", cluster.namespace(), "-f", edited.toString());

            assertThat(printed).contains("created");
            cluster.awaitTrue("with a StatefulSet", () -> cluster.firstStatefulSetOf(example).isPresent());
            assertThat(cluster.find(TimeNetwork.class, example)).isPresent();
        }
    }
}
