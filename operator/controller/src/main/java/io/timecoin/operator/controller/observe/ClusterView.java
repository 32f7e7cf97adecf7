package io.timecoin.operator.controller.observe;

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
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.controller.resources.KeySecret;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import io.timecoin.operator.platform.kubernetes.StoredNetwork;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Holds a snapshot of one network's objects from the informer caches. It may lag, so a miss does not prove absence. */
public final class ClusterView {
    /** The kinds that are watched. */
    public static final List<Class<? extends HasMetadata>> KINDS =
            List.of(
                    StatefulSet.class,
                    Pod.class,
                    Service.class,
                    ConfigMap.class,
                    Secret.class,
                    PersistentVolumeClaim.class,
                    PodDisruptionBudget.class,
                    NetworkPolicy.class,
                    ControllerRevision.class);

    private final Map<Class<? extends HasMetadata>, Map<String, HasMetadata>> objects = new LinkedHashMap<>();
    private final Names names;

    /**
     * Takes the snapshot for one reconcile. It lists the informers directly, because the SDK returns secondary
     * resources as sets, which hashes every Pod in full.
     */
    public ClusterView(TimeNetwork network, Context<StoredNetwork> context) {
        this(
                network,
                kind ->
                        informer(kind, context)
                                .list(network.getMetadata().getNamespace(), object -> belongsTo(object, network)));
    }

    /** Takes the snapshot from a function that lists the network's objects of a kind. */
    public ClusterView(
            TimeNetwork network, Function<Class<? extends HasMetadata>, Stream<? extends HasMetadata>> list) {
        names = new Names(network.getMetadata().getName());
        for (Class<? extends HasMetadata> kind : KINDS) {
            Map<String, HasMetadata> byName = new LinkedHashMap<>();
            list.apply(kind)
                    .sorted(Comparator.comparing(object -> object.getMetadata().getName()))
                    .forEach(object -> byName.put(object.getMetadata().getName(), object));
            objects.put(kind, byName);
        }
    }

    private static <T extends HasMetadata> InformerEventSource<T, StoredNetwork> informer(
            Class<T> kind, Context<StoredNetwork> context) {
        return (InformerEventSource<T, StoredNetwork>) context.eventSourceRetriever().getEventSourceFor(kind);
    }

    private static boolean belongsTo(HasMetadata object, TimeNetwork network) {
        return Labels.find(object, Labels.NETWORK).filter(network.getMetadata().getName()::equals).isPresent();
    }

    /** The names of the network's objects. */
    public Names names() {
        return names;
    }

    public Optional<Pod> pod(String masternode) {
        return find(Pod.class, names.pod(masternode));
    }

    public Optional<StatefulSet> statefulSet(String masternode) {
        return find(StatefulSet.class, names.statefulSet(masternode));
    }

    public Optional<PersistentVolumeClaim> claim(String masternode) {
        return find(PersistentVolumeClaim.class, names.claim(masternode));
    }

    public Optional<String> rpcToken(String masternode) {
        return find(Secret.class, names.keySecret(masternode)).flatMap(KeySecret::rpcToken);
    }

    /** The object of this kind and name. */
    public <T extends HasMetadata> Optional<T> find(Class<T> kind, String name) {
        return Optional.ofNullable(ofKind(kind).get(name)).map(kind::cast);
    }

    /** The live counterpart of a desired object. */
    public Optional<HasMetadata> find(HasMetadata desired) {
        return Optional.ofNullable(ofKind(desired.getClass()).get(desired.getMetadata().getName()));
    }

    /** All objects of every kind. */
    public List<HasMetadata> all() {
        return objects.values().stream().flatMap(byName -> byName.values().stream()).toList();
    }

    /** All objects of a kind, sorted by name. */
    public <T extends HasMetadata> List<T> all(Class<T> kind) {
        return ofKind(kind).values().stream().map(kind::cast).toList();
    }

    private Map<String, HasMetadata> ofKind(Class<? extends HasMetadata> kind) {
        return objects.getOrDefault(kind, Map.of());
    }
}
