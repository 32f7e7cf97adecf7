package io.timecoin.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.junit.jupiter.api.Test;

class DueReconcilesTest {
    private static final Duration TOO_LONG = DueReconciles.PATIENCE.plusSeconds(1);

    private final List<HasMetadata> networks = new ArrayList<>();
    private long nanos;
    private final DueReconciles due = new DueReconciles(() -> nanos);

    DueReconcilesTest() {
        due.follow(networks::stream);
    }

    @Test
    void aNetworkIsOverdueLongAfterItsDelayWhileOthersAreReconciled() {
        HasMetadata lost = create("lost");
        HasMetadata served = create("served");
        due.expect(lost, Duration.ofMinutes(1));
        due.expect(served, Duration.ZERO);

        nanos += TOO_LONG.toNanos();
        due.expect(served, Duration.ZERO);
        assertThat(due.overdue()).isEmpty();

        nanos += Duration.ofMinutes(1).toNanos();
        assertThat(due.overdue()).containsExactly("team/lost");

        due.expect(lost, Duration.ZERO);
        assertThat(due.overdue()).isEmpty();
    }

    @Test
    void aNetworkThatWasNeverReconciledIsDueOnceItIsFound() {
        create("new");
        nanos += TOO_LONG.toNanos();
        assertThat(due.overdue()).isEmpty();

        nanos += TOO_LONG.toNanos();
        assertThat(due.overdue()).containsExactly("team/new");
    }

    @Test
    void aNetworkThatIsDeletedGoingOrReplacedIsNotOverdue() {
        HasMetadata going = create("going");
        List<HasMetadata> gone = List.of(create("deleted"), create("replaced"));
        networks.forEach(network -> due.expect(network, Duration.ZERO));

        going.getMetadata().setDeletionTimestamp("2027-01-01T00:00:00Z");
        networks.removeAll(gone);
        create("replaced");
        nanos += TOO_LONG.toNanos();

        assertThat(due.overdue()).isEmpty();
    }

    @Test
    void aStandbyStaysLiveAlthoughItReconcilesNothing() {
        due.expect(create("net"), Duration.ZERO);
        nanos += TOO_LONG.toNanos();

        assertThat(new OperatorBeans().reconciles(Leadership.ofProcess(), due).call().getStatus())
                .isEqualTo(HealthCheckResponse.Status.UP);
    }

    private HasMetadata create(String name) {
        TimeNetwork network = new TimeNetwork();
        network.setMetadata(
                new ObjectMetaBuilder()
                        .withNamespace("team")
                        .withName(name)
                        .withUid(UUID.randomUUID().toString())
                        .build());
        networks.add(network);
        return network;
    }
}
