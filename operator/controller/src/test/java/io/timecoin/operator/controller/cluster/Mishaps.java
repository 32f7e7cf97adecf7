package io.timecoin.operator.controller.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Deletes or replaces an object of the operator, and then does only what the status asks for. The object must return,
 * and no other key or volume may be lost.
 */
record Mishaps(TestCluster cluster) {
    /** The objects, each with the reason that reports its loss if the operator cannot create it again. */
    enum Target {
        CANARY(StatefulSet.class, "testnet-free-0"),
        STATEFULSET(StatefulSet.class, "testnet-silver-0"),
        CLAIM(PersistentVolumeClaim.class, "data-testnet-silver-0-0", "VolumeLost"),
        SERVICE(Service.class, "testnet-p2p"),
        BUDGET(PodDisruptionBudget.class, "testnet"),
        NETWORK_POLICY(NetworkPolicy.class, "testnet"),
        REVISION(ControllerRevision.class, ""),
        SETTINGS(ConfigMap.class, ""),
        PEERS(ConfigMap.class, "testnet-peers"),
        CHECKPOINT(ConfigMap.class, "testnet-rollouts"),
        GENESIS(ConfigMap.class, "testnet-genesis", "GenesisMissing"),
        KEY(Secret.class, "testnet-silver-0-key", "KeySecretMissing"),
        FUNDING_KEY(Secret.class, "testnet-funding", "FundingSecretMissing"),
        TOKENS(Secret.class, "testnet-rpc-client");

        private final Class<? extends HasMetadata> kind;
        private final String name;
        private final String reason;

        Target(Class<? extends HasMetadata> kind, String name) {
            this(kind, name, "");
        }

        Target(Class<? extends HasMetadata> kind, String name, String reason) {
            this.kind = kind;
            this.name = name;
            this.reason = reason;
        }
    }

    /** As {@code kubectl delete} does. */
    void delete(Target target) {
        find(target).ifPresent(object -> keepingData(object, () -> delete(target, object)));
    }

    /**
     * As {@code kubectl replace} does with a manifest of one's own: without the operator's labels, annotations and
     * owner.
     */
    void replace(Target target) {
        find(target).ifPresent(object -> keepingData(object, () -> replace(target, object)));
    }

    private void delete(Target target, HasMetadata object) {
        cluster.remove(object);
        if (target.reason.isEmpty()) {
            awaitAnother(object);
            return;
        }
        cluster.await("reporting the loss of " + target, status -> reports(status, target.reason, target.name));
        if (target == Target.CLAIM) {
            cluster.find(Pod.class, "testnet-silver-0-0")
                    .ifPresent(pod -> {
                        cluster.remove(pod);
                        awaitAnother(object);
                    });
        } else {
            object.getMetadata().setResourceVersion(null);
            cluster.client.resource(object).create();
            cluster.await("with the restored " + target, status -> !reports(status, target.reason, target.name));
        }
    }

    private void replace(Target target, HasMetadata object) {
        cluster.client
                .resource(object)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\":{\"labels\":null,\"annotations\":null,\"ownerReferences\":null}}");
        String name = object.getMetadata().getName();
        if (target == Target.FUNDING_KEY) {
            // It now counts as a Secret that the user brought, and the next ones need it managed.
            cluster.client.resource(object).unlock().update();
        } else if (target == Target.TOKENS || !target.reason.isEmpty()) {
            cluster.awaitTrue("with the adopted " + target, () -> managed(object).isPresent());
        } else {
            cluster.await(
                    "asking to delete " + target,
                    status -> reports(status, "NameTaken", object.getKind() + " " + name + " is needed"));
            cluster.remove(object);
            awaitAnother(object);
            cluster.await("unblocked", status -> !reports(status, "NameTaken", name));
        }
    }

    /** Empty while there is none, as with a deleted claim of a hibernated network. */
    private Optional<? extends HasMetadata> find(Target target) {
        return cluster.all(target.kind).stream()
                .filter(object -> !object.isMarkedForDeletion())
                .filter(object ->
                        switch (target) {
                            case REVISION ->
                                    Optional.ofNullable(cluster.status().stable())
                                            .map(StableRevision::revision)
                                            .equals(Labels.find(object, Labels.REVISION));
                            case SETTINGS -> new Names("testnet").isSettings(object.getMetadata().getName());
                            default -> object.getMetadata().getName().equals(target.name);
                        })
                .findFirst();
    }

    private void awaitAnother(HasMetadata object) {
        String uid = object.getMetadata().getUid();
        cluster.awaitTrue(
                "with another %s %s".formatted(object.getKind(), object.getMetadata().getName()),
                () -> managed(object).filter(now -> !now.getMetadata().getUid().equals(uid)).isPresent());
    }

    private Optional<HasMetadata> managed(HasMetadata object) {
        return Optional.<HasMetadata>ofNullable(cluster.client.resource(object).get())
                .filter(now -> Labels.find(now, Labels.NETWORK).isPresent());
    }

    private static boolean reports(TimeNetworkStatus status, String reason, String text) {
        return status.conditions().stream()
                .anyMatch(one -> one.getReason().equals(reason) && one.getMessage().contains(text));
    }

    private void keepingData(HasMetadata object, Runnable mishap) {
        Set<String> others = new TreeSet<>(keysAndVolumes());
        others.remove(object.getMetadata().getUid());
        mishap.run();
        assertThat(keysAndVolumes()).as("after %s", object.getMetadata().getName()).containsAll(others);
    }

    /** Returns the UIDs of those that no scale-down deletes. */
    private List<String> keysAndVolumes() {
        return Stream.<HasMetadata>concat(
                        cluster.all(Secret.class).stream(), cluster.all(PersistentVolumeClaim.class).stream())
                .filter(object ->
                        !object.isMarkedForDeletion()
                                && !object.getMetadata().getName().matches("data-testnet-(free|rpc)-[1-9].*"))
                .map(object -> object.getMetadata().getUid())
                .toList();
    }
}
