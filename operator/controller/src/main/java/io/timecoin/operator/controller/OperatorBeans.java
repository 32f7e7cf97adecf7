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
import io.timecoin.operator.controller.console.OperatorImageLookup;
import io.timecoin.operator.controller.metrics.ApiRequestMetrics;
import io.timecoin.operator.controller.metrics.OperatorMetrics;
import io.timecoin.operator.controller.metrics.ReconcileMetrics;
import io.timecoin.operator.controller.metrics.ResidentMemory;
import io.timecoin.operator.controller.observe.Hosts;
import io.timecoin.operator.controller.observe.NodeAddresses;
import io.timecoin.operator.controller.observe.Observer;
import io.timecoin.operator.controller.observe.PodCreationFailures;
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

/** Produces the operator's CDI beans. */
@Dependent
final class OperatorBeans {
    /** The setting by which the chart and {@code manifests/operator-one-namespace} limit the operator to namespaces. */
    private static final String NAMESPACES =
            "quarkus.operator-sdk.controllers.timenetwork.namespaces";

    /** Name of the leader election Lease. */
    private static final String LEASE = "time-operator";

    /**
     * How long a standby replica waits for a lost leader. Masternodes run without the operator, and with the usual 15
     * seconds, Lease traffic dominated an idle operator's API requests.
     */
    private static final Duration LEASE_DURATION = Duration.ofSeconds(24);

    /** A leader exits if it cannot renew the Lease within this time. */
    private static final Duration RENEW_DEADLINE = Duration.ofSeconds(18);

    /** How often the leader renews the Lease (twice within the deadline) and a standby replica polls it. */
    private static final Duration RETRY_PERIOD = Duration.ofSeconds(8);

    /**
     * Replaces the extension's client, in order to count API requests. TLS uses a native provider, because each watch
     * has a connection and the JDK's cryptography is slow until it is JIT-compiled.
     */
    @Produces
    @Singleton
    KubernetesClient client(Config config, MeterRegistry registry) {
        AmazonCorrettoCryptoProvider.install();
        return new KubernetesClientBuilder()
                .withKubernetesSerialization(TolerantJson.serialization())
                .withConfig(config)
                .withHttpClientBuilderConsumer(http ->
                        http.addOrReplaceInterceptor(
                                ApiRequestMetrics.REQUESTS, new ApiRequestMetrics(registry)))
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
                        new PodCreationFailures(client),
                        clock),
                nodes,
                metrics,
                new Caches(),
                clock,
                new OperatorImageLookup(client));
    }

    @Produces
    @Singleton
    OperatorMetrics metrics(MeterRegistry registry) {
        ResidentMemory.register(registry);
        return new OperatorMetrics(registry);
    }

    @Produces
    @Singleton
    WatchedNamespaces namespaces(KubernetesClient client) {
        return new WatchedNamespaces(
                client,
                ConfigProvider.getConfig()
                        .getOptionalValues(NAMESPACES, String.class)
                        .map(Set::copyOf)
                        .orElse(Constants.DEFAULT_NAMESPACES_SET));
    }

    /** The operator with its one controller, not started yet. */
    @Produces
    @Singleton
    Operator sdk(
            KubernetesClient client,
            OperatorContext context,
            MeterRegistry registry,
            WatchedNamespaces namespaces,
            LeaseLoss loss) {
        Operator operator =
                new Operator(settings ->
                        settings.withKubernetesClient(client)
                                .withCloseClientOnStop(false)
                                .withMetrics(new ReconcileMetrics(registry, context.metrics()))
                                .withLeaderElectionConfiguration(leaderElection(client, loss)));
        operator.register(
                new TimeNetworkReconciler(context),
                controller -> controller.settingNamespaces(namespaces.watched()));
        return operator;
    }

    /** Reports ready while all informers are healthy. A standby replica is ready too. */
    @Produces
    @Singleton
    @Readiness
    HealthCheck informers(Provider<Operator> operator, Provider<WatchedNamespaces> namespaces) {
        return () -> {
            RuntimeInfo runtime = operator.get().getRuntimeInfo();
            return HealthCheckResponse.named("informers")
                    .withData("missingNamespaces", String.join(",", namespaces.get().missing()))
                    .status(runtime.isStarted() && runtime.allEventSourcesAreHealthy())
                    .build();
        };
    }

    /** The Lease is in the replica's own namespace. A leader that loses it exits, and restarts as a follower. */
    private static LeaderElectionConfiguration leaderElection(
            KubernetesClient client, LeaseLoss loss) {
        return LeaderElectionConfigurationBuilder.aLeaderElectionConfiguration(LEASE)
                .withLeaseNamespace(client.getNamespace())
                .withLeaseDuration(LEASE_DURATION)
                .withRenewDeadline(RENEW_DEADLINE)
                .withRetryPeriod(RETRY_PERIOD)
                .withIdentity(UUID.randomUUID().toString())
                .withLeaderCallbacks(loss.callbacks())
                .build();
    }
}
