package io.timecoin.operator.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.operator.rollout.simulation.Behaviour;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A change of {@code storage.reclaim} reaches volumes that have no Pod. Kubernetes leaves those alone, so the scripted controllers are
 * stopped.
 */
@ExtendWith(ApiServer.class)
class RetentionIT {
    @Test
    void reclaimTakesEffectWhileHibernatedPausedOrBlocked(ApiServer.Running server) {
        try (TestCluster cluster = TestCluster.installed(server)) {
            cluster.bootstrap();
            change(cluster, "Delete", "hibernate: [gold-0]");
            cluster.awaitTrue("one hibernated", () -> cluster.all(Pod.class).size() == 3);
            cluster.stopControllers();

            change(cluster, "Retain", "hibernate: [gold-0]");
            assertThat(unowned(cluster, PersistentVolumeClaim.class))
                    .containsExactly("data-testnet-gold-0-0");

            change(cluster, "Delete", "hibernated: true");
            cluster.awaitTrue("scaled to zero", () -> isScaledToZero(cluster));
            cluster.all(Pod.class).forEach(cluster::remove);
            cluster.await("hibernated", status -> status.phase() == Phase.HIBERNATED);
            assertNothingIsRetained(cluster);

            change(cluster, "Retain", "hibernated: true");
            assertEverythingIsRetained(cluster);

            change(cluster, "Delete", "hibernated: true");
            assertNothingIsRetained(cluster);

            cluster.remove(cluster.find(Secret.class, "testnet-gold-0-key").orElseThrow());
            cluster.awaitCondition("Degraded", "KeySecretMissing");
            change(cluster, "Retain", "hibernated: true");
            assertEverythingIsRetained(cluster);
        }
    }

    /** Applies a paused spec with this policy for all pools, and waits as the manual says. */
    private static void change(TestCluster cluster, String reclaim, String field) {
        cluster.apply(
                TestCluster.YAML
                        .replace("tier:", "storage: {reclaim: %s}, tier:".formatted(reclaim))
                        .replace("rollout:\n", "rollout:\n    paused: true\n")
                        .replace("spec:\n", "spec:\n  %s\n".formatted(field)),
                Behaviour.GOOD);
        Long generation =
                cluster.find(TimeNetwork.class, "testnet")
                        .orElseThrow()
                        .getMetadata()
                        .getGeneration();
        cluster.await("observed", status -> generation.equals(status.observedGeneration()));
    }

    private static boolean isScaledToZero(TestCluster cluster) {
        return cluster.all(StatefulSet.class).stream()
                .allMatch(set -> set.getSpec().getReplicas() == 0);
    }

    private static void assertEverythingIsRetained(TestCluster cluster) {
        assertThat(unowned(cluster, PersistentVolumeClaim.class)).hasSize(4);
        assertThat(unowned(cluster, ConfigMap.class)).containsExactly("testnet-genesis");
        assertThat(names(cluster.all(Secret.class))).isEqualTo(unowned(cluster, Secret.class));
        assertThat(cluster.all(StatefulSet.class))
                .extracting(set ->
                        set.getSpec().getPersistentVolumeClaimRetentionPolicy().getWhenDeleted())
                .containsOnly("Retain");
    }

    private static void assertNothingIsRetained(TestCluster cluster) {
        assertThat(unowned(cluster, Secret.class)).isEmpty();
        assertThat(unowned(cluster, ConfigMap.class)).isEmpty();
        for (StatefulSet set : cluster.all(StatefulSet.class)) {
            String claim = "data-%s-0".formatted(set.getMetadata().getName());
            assertThat(cluster.find(PersistentVolumeClaim.class, claim).orElseThrow())
                    .matches(found -> found.hasOwnerReferenceFor(set), "owned by its StatefulSet");
        }
    }

    private static List<String> unowned(TestCluster cluster, Class<? extends HasMetadata> kind) {
        return names(
                cluster.all(kind).stream()
                        .filter(object -> object.getMetadata().getOwnerReferences().isEmpty())
                        .toList());
    }

    private static List<String> names(List<? extends HasMetadata> objects) {
        return objects.stream().map(object -> object.getMetadata().getName()).toList();
    }
}
