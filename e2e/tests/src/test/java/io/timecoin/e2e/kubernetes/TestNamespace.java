package io.timecoin.e2e.kubernetes;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.timecoin.e2e.Eventually;
import java.net.HttpURLConnection;
import java.time.Instant;

/** A test's namespace, which enforces the restricted Pod Security Standard. */
record TestNamespace(TestCluster cluster, String name) {
    /** Creates the namespace, unless it exists. */
    void create() {
        cluster.client()
                .resource(
                        new NamespaceBuilder()
                                .withNewMetadata()
                                .withName(name)
                                .addToLabels("pod-security.kubernetes.io/enforce", "restricted")
                                .endMetadata()
                                .build())
                .serverSideApply();
    }

    /** Deletes the namespace with everything in it, and waits until it is gone. */
    void destroy() {
        cluster.kubectl("delete", "namespace", name, "--wait=false");
        Eventually.await("no Pod left", () -> cluster.client().pods().inNamespace(name).list().getItems().isEmpty());
        // Kubernetes would look again after half of the Pods' grace period, five minutes.
        Eventually.await("the end of namespace " + name, () -> !wakeController());
    }

    /** Changes an annotation, so that the namespace is reconciled. Returns false if it is gone. */
    private boolean wakeController() {
        String patch = "{\"metadata\": {\"annotations\": {\"touched\": \"%s\"}}}".formatted(Instant.now());
        try {
            cluster.client().namespaces().withName(name).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
            return false;
        }
    }

    /** Deletes the namespace without waiting, so that the next test can start. */
    void remove() {
        // Networks would stay for minutes, and stop an older operator that cannot read them.
        cluster.kubectl("-n", name, "delete", "tnet", "--all");
        cluster.kubectl("delete", "namespace", name, "--wait=false", "--ignore-not-found");
    }
}
