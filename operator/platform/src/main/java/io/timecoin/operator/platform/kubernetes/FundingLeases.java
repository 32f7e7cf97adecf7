package io.timecoin.operator.platform.kubernetes;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.Lock;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Acquires the Lease that the operator and {@code timenet} hold while spending a network's funds, so that they do not
 * select the same coins. The Lease of a killed process expires once it has been unchanged for its duration, measured on
 * the observer's clock because of clock skew. This class is thread-safe.
 */
public final class FundingLeases {
    /** How long the Lease of a killed process blocks others. */
    private static final Duration DURATION = Duration.ofSeconds(15);

    private final Supplier<Duration> clock;
    private final Map<String, ObservedLease> foreign = new ConcurrentHashMap<>();

    /** Another holder's Lease, and when it was first observed with this renewal time. */
    private record ObservedLease(String holder, ZonedDateTime renewed, Duration since) {
        boolean matches(LeaderElectionRecord record) {
            return holder.equals(record.getHolderIdentity()) && renewed.isEqual(record.getRenewTime());
        }
    }

    /** Measures expiry on this process's monotonic clock. */
    public FundingLeases() {
        this(() -> Duration.ofNanos(System.nanoTime()));
    }

    FundingLeases(Supplier<Duration> clock) {
        this.clock = clock;
    }

    /**
     * Tries to acquire a network's Lease. If it is held, the result is empty and the caller must poll.
     *
     * @param holder a human-readable holder identity; it need not be unique within a process
     */
    public Optional<FundingLease> tryAcquire(KubernetesClient client, TimeNetwork network, String holder) {
        ObjectMeta lease = Inheritance.of(network).addTo(metadata(network));
        return tryAcquire(client, new LeaseLock(lease, holder), network.getMetadata());
    }

    Optional<FundingLease> tryAcquire(KubernetesClient client, Lock lock, ObjectMeta network) {
        Optional<LeaderElectionRecord> known = Optional.ofNullable(lock.get(client));
        if (known.filter(record -> isHeld(record, network.getUid())).isPresent()) {
            return Optional.empty();
        }
        ZonedDateTime now = now();
        int changes = known.map(record -> record.getLeaderTransitions() + 1).orElse(0);
        LeaderElectionRecord mine = new LeaderElectionRecord(lock.identity(), DURATION, now, now, changes);
        try {
            if (known.isPresent()) {
                lock.update(client, mine);
            } else {
                lock.create(client, mine);
            }
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return Optional.empty();
            }
            throw e;
        }
        foreign.remove(network.getUid());
        return Optional.of(new FundingLease(client, lock, DURATION.dividedBy(3)));
    }

    private boolean isHeld(LeaderElectionRecord record, String network) {
        String holder = record.getHolderIdentity();
        if (holder == null || holder.isEmpty()) {
            return false;
        }
        Duration now = clock.get();
        ObservedLease seen =
                foreign.compute(
                        network,
                        (_, known) ->
                                known != null && known.matches(record)
                                        ? known
                                        : new ObservedLease(holder, record.getRenewTime(), now));
        return now.minus(seen.since()).compareTo(record.getLeaseDuration()) < 0;
    }

    static ZonedDateTime now() {
        return Instant.now().atZone(ZoneOffset.UTC);
    }

    /** The owner reference deletes the Lease with the network. */
    private static ObjectMeta metadata(TimeNetwork network) {
        String name = network.getMetadata().getName();
        return new ObjectMetaBuilder()
                .withNamespace(network.getMetadata().getNamespace())
                .withName(new Names(name).fundingLease())
                .withLabels(Labels.ofNetwork(name))
                .withOwnerReferences(
                        new OwnerReferenceBuilder()
                                .withApiVersion(network.getApiVersion())
                                .withKind(network.getKind())
                                .withName(name)
                                .withUid(network.getMetadata().getUid())
                                .build())
                .build();
    }
}
