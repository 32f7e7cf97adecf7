package io.timecoin.operator.controller;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfiguration;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.arc.profile.IfBuildProfile;
import io.quarkus.runtime.Quarkus;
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
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.UUID;

/** What the application is put together from. */
@Dependent
final class OperatorBeans {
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
    KubernetesClient client(
            KubernetesSerialization serialization, Config config, MeterRegistry registry) {
        AmazonCorrettoCryptoProvider.install();
        return new KubernetesClientBuilder()
                .withKubernetesSerialization(serialization)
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

    @Produces
    @Singleton
    Metrics passes(OperatorMetrics metrics) {
        return new PassMeter(metrics);
    }

    /**
     * In the namespace that the replica runs in. One that is no longer the leader ends and starts again as a follower.
     * The SDK's own exit is not used: in a process that is ending already, it waits for itself for ever.
     */
    @Produces
    @Singleton
    @IfBuildProfile("prod")
    LeaderElectionConfiguration leaderElection(KubernetesClient client) {
        return new LeaderElectionConfiguration(
                LEASE,
                client.getNamespace(),
                LEASE_DURATION,
                RENEW_DEADLINE,
                RENEWAL,
                UUID.randomUUID().toString(),
                new LeaderCallbacks(() -> {}, () -> Quarkus.asyncExit(1), _ -> {}),
                false);
    }
}
