package io.timecoin.operator.platform.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.Lock;
import java.lang.reflect.Proxy;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FundingLeasesTest {
    private static final ObjectMeta NETWORK = new ObjectMetaBuilder().withUid("1").build();

    /** Never called, because the Lease is kept in memory. */
    private static final KubernetesClient NOBODY =
            (KubernetesClient)
                    Proxy.newProxyInstance(
                            KubernetesClient.class.getClassLoader(),
                            new Class<?>[] {KubernetesClient.class},
                            (_, method, _) -> {
                                throw new UnsupportedOperationException(method.getName());
                            });

    private final AtomicReference<@Nullable LeaderElectionRecord> stored = new AtomicReference<>();
    private Duration uptime = Duration.ZERO;
    private final FundingLeases leases = new FundingLeases(() -> uptime);

    private record StoredLease(String identity, AtomicReference<@Nullable LeaderElectionRecord> stored)
            implements Lock {
        @Override
        public @Nullable LeaderElectionRecord get(KubernetesClient client) {
            return stored.get();
        }

        @Override
        public void create(KubernetesClient client, LeaderElectionRecord record) {
            if (!stored.compareAndSet(null, record)) {
                throw new KubernetesClientException("already exists", HttpURLConnection.HTTP_CONFLICT, null);
            }
        }

        @Override
        public void update(KubernetesClient client, LeaderElectionRecord record) {
            stored.set(record);
        }

        @Override
        public String describe() {
            return "lease of " + identity;
        }
    }

    private boolean takes(String who) {
        return leases.tryAcquire(NOBODY, new StoredLease(who, stored), NETWORK).isPresent();
    }

    private void heldSince(ZonedDateTime renewed) {
        stored.set(new LeaderElectionRecord("another", Duration.ofSeconds(15), renewed, renewed, 0));
    }

    @Test
    void oneHasItUntilItIsGivenBack() {
        FundingLease first = leases.tryAcquire(NOBODY, new StoredLease("first", stored), NETWORK).orElseThrow();

        assertThat(takes("second")).isFalse();
        first.close();
        assertThat(takes("second")).isTrue();
    }

    @Test
    void aLeaseOfAMachineWhoseClockIsBehindIsHeldAllTheSame() {
        heldSince(ZonedDateTime.now(ZoneOffset.UTC).minusHours(1));

        assertThat(takes("second")).isFalse();
    }

    @Test
    void aLeaseThatDoesNotChangeForItsDurationIsFreeWhateverTimeItNames() {
        heldSince(ZonedDateTime.now(ZoneOffset.UTC).plusHours(1));
        assertThat(takes("second")).isFalse();

        uptime = Duration.ofSeconds(14);
        assertThat(takes("second")).isFalse();
        uptime = Duration.ofSeconds(15);
        assertThat(takes("second")).isTrue();
    }

    @Test
    void aLeaseThatIsRenewedStaysHeld() {
        ZonedDateTime renewed = ZonedDateTime.now(ZoneOffset.UTC);
        for (int renewal = 0; renewal < 4; renewal++) {
            heldSince(renewed.plusSeconds(renewal));
            uptime = Duration.ofSeconds(10L * renewal);
            assertThat(takes("second")).isFalse();
        }
    }
}
