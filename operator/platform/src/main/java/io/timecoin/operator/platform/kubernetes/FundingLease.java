package io.timecoin.operator.platform.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.Lock;
import java.time.Duration;
import java.util.Optional;

/** Holds a Lease, and renews it on its own thread until it is closed. */
public final class FundingLease implements AutoCloseable {
    private final KubernetesClient client;
    private final Lock lock;
    private final Thread renewal;

    FundingLease(KubernetesClient client, Lock lock, Duration interval) {
        this.client = client;
        this.lock = lock;
        this.renewal = Thread.ofVirtual().name("funding-lease").start(() -> renewEach(interval));
    }

    private void renewEach(Duration interval) {
        try {
            while (true) {
                Thread.sleep(interval);
                renew();
            }
        } catch (InterruptedException _) {
            // The Lease was closed.
        }
    }

    private synchronized void renew() {
        try {
            ownRecord()
                    .map(record -> record.toBuilder().renewTime(FundingLeases.now()).build())
                    .ifPresent(record -> lock.update(client, record));
        } catch (KubernetesClientException _) {
            // The next renewal retries; a Lease lasts for three intervals.
        }
    }

    private Optional<LeaderElectionRecord> ownRecord() {
        return Optional.ofNullable(lock.get(client))
                .filter(record -> lock.identity().equals(record.getHolderIdentity()));
    }

    /** Releases the Lease, unless another holder has taken it over. */
    @Override
    public synchronized void close() {
        renewal.interrupt();
        ownRecord().ifPresent(record -> lock.update(client, record.toBuilder().holderIdentity("").build()));
    }
}
