package io.timecoin.operator.controller.cluster;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.controller.observe.ClusterView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One informer per kind for all namespaces, so that waiting tests and idle controllers send no requests. The caches lag
 * and their objects are shared: use them to decide when to read from the API server, and never modify them.
 */
final class Watches implements AutoCloseable {
    private final Map<Class<?>, SharedIndexInformer<? extends HasMetadata>> informers = new HashMap<>();

    /** Untyped, because one network that cannot be parsed would stop a typed informer for every test. */
    private final SharedIndexInformer<GenericKubernetesResource> networks;

    Watches(KubernetesClient client) {
        for (Class<? extends HasMetadata> kind : ClusterView.KINDS) {
            informers.put(kind, client.resources(kind).inAnyNamespace().inform());
        }
        informers.put(Job.class, client.resources(Job.class).inAnyNamespace().inform());
        networks =
                client.genericKubernetesResources(ResourceDefinitionContext.fromResourceType(TimeNetwork.class))
                        .inAnyNamespace()
                        .inform();
    }

    /** The Jobs, or the objects of one of {@link ClusterView#KINDS}. */
    <T extends HasMetadata> List<T> all(Class<T> kind, String namespace) {
        return informer(kind).getIndexer().byIndex(Cache.NAMESPACE_INDEX, namespace).stream().map(kind::cast).toList();
    }

    <T extends HasMetadata> Optional<T> find(Class<T> kind, String namespace, String name) {
        return Optional.ofNullable(informer(kind).getStore().getByKey(namespace + "/" + name)).map(kind::cast);
    }

    List<GenericKubernetesResource> networks(String namespace) {
        return networks.getIndexer().byIndex(Cache.NAMESPACE_INDEX, namespace);
    }

    private SharedIndexInformer<? extends HasMetadata> informer(Class<?> kind) {
        return Optional.ofNullable(informers.get(kind))
                .orElseThrow(() -> new IllegalArgumentException(kind + " is not watched"));
    }

    @Override
    public void close() {
        informers.values().forEach(SharedIndexInformer::close);
        networks.close();
    }
}
