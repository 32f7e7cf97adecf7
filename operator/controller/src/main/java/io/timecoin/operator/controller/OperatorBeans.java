package io.timecoin.operator.controller;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.RuntimeInfo;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfiguration;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfigurationBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.micrometer.core.instrument.MeterRegistry;
import io.timecoin.operator.controller.console.OwnImage;
import io.timecoin.operator.controller.metrics.ApiMeter;
import io.timecoin.operator.controller.metrics.OperatorMetrics;
import io.timecoin.operator.controller.metrics.PassMeter;
import io.timecoin.operator.controller.metrics.ResidentMemory;
import io.timecoin.operator.controller.observe.Hosts;
import io.timecoin.operator.controller.observe.NodeAddresses;
import io.timecoin.operator.controller.observe.Observer;
import io.timecoin.operator.controller.observe.PodRefusals;
import io.timecoin.operator.platform.NodeClient;
import io.timecoin.operator.platform.kubernetes.TolerantJson;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/** What the application is put together from. */
@Dependent
final class OperatorBeans {
    /** The setting by which the chart and {@code manifests/operator-one-namespace} limit the operator to namespaces. */
    private static final String NAMESPACES =
            "quarkus.operator-sdk.controllers.timenetwork.namespaces";

    /** Name of the Lease by which replicas agree on one that acts. */
    private static final String LEASE = "time-operator";

    /**
     * When another replica may follow a leader that is gone. Masternodes need no operator to run, and with the usual 15 seconds
     * the Lease was most of what an operator at rest asks of the API server.
     */
    private static final Duration LEASE_DURATION = Duration.ofSeconds(24);

    /** A leader that could not renew the Lease for so long ends. */
    private static final Duration RENEW_DEADLINE = Duration.ofSeconds(18);

    /** How often the leader renews the Lease, twice before it must have, and how often the other looks for it. */
    private static final Duration RENEWAL = Duration.ofSeconds(8);

    /**
     * In place of the extension's own, so that what is asked of the API server is counted. Native code does the TLS:
     * each watch has a connection, and Java's own cryptography is slow before it is compiled.
     */
    @Produces
    @Singleton
    KubernetesClient client(Config config, MeterRegistry registry) {
        AmazonCorrettoCryptoProvider.install();
        return new KubernetesClientBuilder()
                .withKubernetesSerialization(TolerantJson.serialization())
                .withConfig(config)
                .withHttpClientBuilderConsumer(http ->
                        http.addOrReplaceInterceptor(ApiMeter.REQUESTS, new ApiMeter(registry)))
                .build();
    }

    void close(@Disposes KubernetesClient client) {
        client.close();
    }

    @Produces
    @Singleton
    OperatorContext operator(KubernetesClient client, OperatorMetrics metrics) {
        Clock clock = Clock.systemUTC();
        NodeClient nodes = new NodeClient(clock);
        return new OperatorContext(
                new Observer(
                        nodes,
                        NodeAddresses.ofPods(),
                        new Hosts(client, clock),
                        new PodRefusals(client),
                        clock),
                nodes,
                metrics,
                new Caches(),
                clock,
                new OwnImage(client));
    }

    @Produces
    @Singleton
    OperatorMetrics metrics(MeterRegistry registry) {
        ResidentMemory.register(registry);
        return new OperatorMetrics(registry);
    }

    /** The operator with its one controller, not started yet. */
    @Produces
    @Singleton
    Operator sdk(KubernetesClient client, OperatorContext context) {
        Set<String> namespaces =
                ConfigProvider.getConfig()
                        .getOptionalValues(NAMESPACES, String.class)
                        .map(Set::copyOf)
                        .orElse(Constants.DEFAULT_NAMESPACES_SET);
        Operator operator =
                new Operator(settings ->
                        settings.withKubernetesClient(client)
                                .withCloseClientOnStop(false)
                                .withMetrics(new PassMeter(context.metrics()))
                                .withLeaderElectionConfiguration(leaderElection(client)));
        operator.register(
                new TimeNetworkReconciler(context),
                controller -> controller.settingNamespaces(namespaces));
        return operator;
    }

    /** Ready while every informer works. A replica that waits for the Lease is ready too. */
    @Produces
    @Singleton
    @Readiness
    HealthCheck informers(Provider<Operator> operator) {
        return () -> {
            RuntimeInfo runtime = operator.get().getRuntimeInfo();
            return HealthCheckResponse.named("informers")
                    .status(runtime.isStarted() && runtime.allEventSourcesAreHealthy())
                    .build();
        };
    }

    /** The Lease is in the replica's own namespace. A leader that loses it exits, and restarts as a follower. */
    private static LeaderElectionConfiguration leaderElection(KubernetesClient client) {
        return LeaderElectionConfigurationBuilder.aLeaderElectionConfiguration(LEASE)
                .withLeaseNamespace(client.getNamespace())
                .withLeaseDuration(LEASE_DURATION)
                .withRenewDeadline(RENEW_DEADLINE)
                .withRetryPeriod(RENEWAL)
                .withIdentity(UUID.randomUUID().toString())
                .build();
    }
}
