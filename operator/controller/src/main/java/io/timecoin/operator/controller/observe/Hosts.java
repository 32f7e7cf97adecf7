package io.timecoin.operator.controller.observe;

import static io.timecoin.operator.controller.observe.OptionalReads.unlessForbidden;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.timecoin.operator.platform.kubernetes.Labels;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches the zones and external addresses of hosts (Kubernetes Nodes), which rarely change. A namespace-scoped operator
 * may not read Nodes; waves are then planned without failure domains.
 */
public final class Hosts {
    static final String ZONE = "topology.kubernetes.io/zone";

    /** Cache lifetime: a host may be replaced by another machine of the same name. */
    private static final Duration CACHE_TTL = Duration.ofMinutes(10);

    private final KubernetesClient client;
    private final Clock clock;
    private final Map<String, CachedHost> known = new ConcurrentHashMap<>();

    private record CachedHost(Optional<Node> host, Instant at) {}

    public Hosts(KubernetesClient client, Clock clock) {
        this.client = client;
        this.clock = clock;
    }

    /** Returns a host's zone; empty if it has none or may not be read. */
    Optional<String> zone(String host) {
        return find(host).flatMap(found -> Labels.find(found, ZONE));
    }

    /** Returns a host's ExternalIP; empty if it has none or may not be read. */
    Optional<String> externalAddress(String host) {
        return find(host).map(Node::getStatus).stream()
                .flatMap(status -> status.getAddresses().stream())
                .filter(address -> address.getType().equals("ExternalIP"))
                .map(NodeAddress::getAddress)
                .findFirst();
    }

    private Optional<Node> find(String host) {
        Instant now = clock.instant();
        known.values().removeIf(one -> one.at().plus(CACHE_TTL).isBefore(now));
        return known.computeIfAbsent(host, name -> new CachedHost(read(name), now)).host();
    }

    private Optional<Node> read(String host) {
        return unlessForbidden(() -> Optional.ofNullable(client.nodes().withName(host).get()));
    }
}
