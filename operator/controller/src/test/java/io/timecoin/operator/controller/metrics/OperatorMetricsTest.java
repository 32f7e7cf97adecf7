package io.timecoin.operator.controller.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OperatorMetricsTest {
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final OperatorMetrics metrics = new OperatorMetrics(registry);

    @Test
    void aDeletedNetworkLosesItsSeriesUntilItIsBack() {
        export("dropped", "first");
        export("kept", "first");

        metrics.remove("dropped", "first");
        assertThat(registry.getMeters())
                .isNotEmpty()
                .allMatch(meter -> "kept".equals(meter.getId().getTag("namespace")));

        int ofOneNetwork = registry.getMeters().size();
        export("dropped", "first");
        assertThat(registry.getMeters()).hasSize(2 * ofOneNetwork);
    }

    @Test
    void theLagOfABackupGrowsBetweenReconcilesAndGoesWithTheBackup() {
        MockClock clock = new MockClock();
        SimpleMeterRegistry timed = new SimpleMeterRegistry(SimpleConfig.DEFAULT, clock);
        OperatorMetrics lag = new OperatorMetrics(timed);
        TimeNetwork network = new TimeNetwork();
        network.setMetadata(new ObjectMetaBuilder().withNamespace("chain").withName("testnet").build());

        lag.exportBackupLag(network, Optional.of(Instant.ofEpochMilli(clock.wallTime())));
        clock.add(Duration.ofMinutes(5));
        assertThat(timed.get("time.operator.backup.lag.seconds").gauge().value()).isEqualTo(300);

        lag.exportBackupLag(network, Optional.empty());
        assertThat(timed.getMeters()).isEmpty();
    }

    private void export(String namespace, String name) {
        TimeNetwork network = new TimeNetwork();
        network.setMetadata(new ObjectMetaBuilder().withNamespace(namespace).withName(name).build());
        metrics.export(network, TimeNetworkStatus.builder().build());
        metrics.exportLastBackup(network, Optional.of(Instant.EPOCH));
        metrics.exportBackupLag(network, Optional.of(Instant.EPOCH));
    }
}
