package io.timecoin.operator.controller.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.timecoin.operator.controller.observe.ClusterView;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.StoredNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Simulates Kubernetes garbage collection by owner references: deletes orphaned objects, and the volumes of
 * StatefulSets that do not retain them.
 */
final class GarbageCollector {
    private final KubernetesClient client;
    private final Watches watches;
    private final String namespace;

    GarbageCollector(KubernetesClient client, Watches watches, String namespace) {
        this.client = client;
        this.watches = watches;
        this.namespace = namespace;
    }

    void step() {
        watches.all(StatefulSet.class, namespace).forEach(this::claimVolume);
        Set<String> watchedOwners =
                uids(
                        Stream.of(
                                        watches.networks(namespace),
                                        watches.all(StatefulSet.class, namespace),
                                        watches.all(Service.class, namespace))
                                .flatMap(List::stream));
        // Read objects before owners, so that an owner created in between is not missed.
        List<HasMetadata> suspects =
                ClusterView.KINDS.stream()
                        .<HasMetadata>flatMap(kind -> watches.all(kind, namespace).stream())
                        .filter(object -> isOrphan(object, watchedOwners))
                        .flatMap(object -> Stream.ofNullable(client.resource(object).get()))
                        .toList();
        if (!suspects.isEmpty()) {
            Set<String> owners = owners();
            suspects.stream().filter(object -> isOrphan(object, owners)).forEach(this::delete);
        }
    }

    private Set<String> owners() {
        return uids(
                Stream.of(StoredNetwork.class, StatefulSet.class, Service.class).flatMap(kind -> all(kind).stream()));
    }

    private static Set<String> uids(Stream<? extends HasMetadata> objects) {
        return objects.map(object -> object.getMetadata().getUid()).collect(Collectors.toUnmodifiableSet());
    }

    /** Updates the claim's reference to its StatefulSet as that controller does when {@code whenDeleted} changes. */
    private void claimVolume(StatefulSet watched) {
        String name = "data-" + watched.getMetadata().getName() + "-0";
        if (watches.find(PersistentVolumeClaim.class, namespace, name)
                .filter(claim -> isMisowned(claim, watched))
                .isEmpty()) {
            return;
        }
        StatefulSet set = client.resource(watched).get();
        PersistentVolumeClaim claim = client.persistentVolumeClaims().inNamespace(namespace).withName(name).get();
        if (set != null && claim != null && isMisowned(claim, set)) {
            List<OwnerReference> owners = new ArrayList<>(claim.getMetadata().getOwnerReferences());
            owners.removeIf(owner -> owner.getKind().equals("StatefulSet"));
            owners.addAll(ownersOfClaim(set));
            claim.getMetadata().setOwnerReferences(owners);
            client.resource(claim).update();
        }
    }

    private static boolean isMisowned(PersistentVolumeClaim claim, StatefulSet set) {
        return claim.hasOwnerReferenceFor(set) == ownersOfClaim(set).isEmpty();
    }

    /** The StatefulSet if {@code whenDeleted} is {@code Delete}, otherwise no owner. */
    static List<OwnerReference> ownersOfClaim(StatefulSet set) {
        String whenDeleted = set.getSpec().getPersistentVolumeClaimRetentionPolicy().getWhenDeleted();
        return "Delete".equals(whenDeleted) ? List.of(ownerReference(set)) : List.of();
    }

    private static OwnerReference ownerReference(StatefulSet set) {
        OwnerReference reference = new OwnerReference();
        reference.setApiVersion("apps/v1");
        reference.setKind("StatefulSet");
        reference.setName(set.getMetadata().getName());
        reference.setUid(set.getMetadata().getUid());
        return reference;
    }

    private <T extends HasMetadata> List<T> all(Class<T> kind) {
        return client.resources(kind).inNamespace(namespace).list().getItems();
    }

    private static boolean isOrphan(HasMetadata object, Set<String> owners) {
        List<OwnerReference> references = object.getMetadata().getOwnerReferences();
        return Labels.find(object, Labels.NETWORK).isPresent()
                && !references.isEmpty()
                && references.stream().noneMatch(one -> owners.contains(one.getUid()));
    }

    /** Also removes finalizers, as the controller that protects volumes in use would. */
    private void delete(HasMetadata object) {
        if (!object.getMetadata().getFinalizers().isEmpty()) {
            object.getMetadata().setFinalizers(List.of());
            client.resource(object).update();
        }
        client.resource(object).withGracePeriod(0).delete();
    }
}
