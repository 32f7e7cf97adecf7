package io.timecoin.operator.controller;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;

/** Builds the Kubernetes clients of tests. */
public final class TestClients {
    private TestClients() {}

    /** Returns a builder whose client stops its threads when it is closed. */
    public static KubernetesClientBuilder builder(Config config) {
        // The default here is the factory of Quarkus, which starts a Vert.x for each client and
        // never closes it.
        return new KubernetesClientBuilder()
                .withHttpClientFactory(new VertxHttpClientFactory())
                .withKubernetesSerialization(TestSerialization.KUBERNETES)
                .withConfig(config);
    }
}
