package io.timecoin.timenet.kubernetes;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.timecoin.api.NodeAccess;
import io.timecoin.cli.CommandException;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.operator.platform.kubernetes.FundingLease;
import io.timecoin.operator.platform.kubernetes.FundingLeases;
import io.timecoin.operator.platform.kubernetes.Names;
import io.timecoin.operator.platform.kubernetes.SecretEntries;
import io.timecoin.timenet.load.Funds;
import io.timecoin.wallet.OwnedKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** Provides the funding key and RPC endpoints of a test network on Kubernetes. */
final class ClusterFunds implements Funds {
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final KubernetesClient client;
    private final TimeNetwork network;
    private final String namespace;
    private final ForwardedNodes pods;

    ClusterFunds(KubernetesClient client, TimeNetwork network) {
        this.client = client;
        this.network = network;
        this.namespace = network.getMetadata().getNamespace();
        this.pods = new ForwardedNodes(client, namespace, name());
    }

    private String name() {
        return network.getMetadata().getName();
    }

    /** Returns the ready nodes in Pod name order; the operator also spends through the first. */
    @Override
    public List<Supplier<NodeAccess>> access() {
        List<Supplier<NodeAccess>> nodes =
                pods.access(Readiness::isPodReady).stream()
                        .<Supplier<NodeAccess>>map(access -> () -> access)
                        .toList();
        if (nodes.isEmpty()) {
            throw CommandException.notFound(
                    "no masternode of %s is ready in namespace %s".formatted(name(), namespace));
        }
        return nodes;
    }

    @Override
    public OwnedKey key() {
        Secret secret =
                secret(
                        Optional.ofNullable(network.getSpec().chain().fundingSecret())
                                .orElseGet(() -> new Names(name()).fundingSecret()));
        String pem =
                SecretEntries.find(secret, Names.KEY_ENTRY)
                        .orElseThrow(() ->
                                CommandException.failed(
                                        "Secret %s has no entry %s"
                                                .formatted(
                                                        secret.getMetadata().getName(),
                                                        Names.KEY_ENTRY)));
        return OwnedKey.of(MasternodeKey.parse(pem).seed());
    }

    private Secret secret(String secret) {
        return Optional.ofNullable(client.secrets().inNamespace(namespace).withName(secret).get())
                .orElseThrow(() ->
                        CommandException.notFound(
                                "there is no Secret %s in namespace %s: network %s has no funding key, or its keys were deleted"
                                        .formatted(secret, namespace, name())));
    }

    @Override
    public Hold lock() throws InterruptedException {
        FundingLeases leases = new FundingLeases();
        String holder = "timenet-" + UUID.randomUUID();
        for (Duration waited = Duration.ZERO;
                waited.compareTo(LOCK_TIMEOUT) < 0;
                waited = waited.plus(RETRY)) {
            Optional<FundingLease> lease = leases.tryAcquire(client, network, holder);
            if (lease.isPresent()) {
                return lease.get()::close;
            }
            Thread.sleep(RETRY);
        }
        throw Funds.lockTimedOut(name());
    }

    @Override
    public void close() {
        pods.close();
    }
}
