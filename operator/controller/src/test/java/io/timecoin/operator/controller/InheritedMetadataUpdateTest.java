package io.timecoin.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.timecoin.operator.controller.apply.Applier;
import io.timecoin.operator.controller.status.EventRecorder;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InheritedMetadataUpdateTest {
    private static final Instant NOW = Instant.parse("2026-11-01T03:00:00Z");
    private static final Instant LATER = NOW.plus(InheritedMetadataUpdate.RETRY_AFTER);
    private static final String LABEL = "\"team\":\"pay\"";

    @AutoClose private StubApi api;
    private InheritedMetadataUpdate update;
    private List<HasMetadata> watched;

    @BeforeEach
    void createObjects() throws IOException {
        api = new StubApi();
        Applier applier = api.applier("inheritedMetadata: {labels: {team: pay}}");
        update =
                new InheritedMetadataUpdate(
                        applier.network(), applier, new EventRecorder(applier.client(), applier.network()));
        watched = List.of(api.add(Secret.class, "metadata: {name: key, uid: s, resourceVersion: '1'}"));
        api.add(
                Lease.class,
                "metadata: {name: testnet-funding, uid: l, resourceVersion: '1', ownerReferences: [{uid: 1f1e2d3c}]}");
    }

    /** The stub drops the patch, as a webhook may. */
    @ParameterizedTest
    @ValueSource(strings = {"PATCH secrets", "PATCH leases"})
    void anAcceptedPatchIsSentOnce(String patch) {
        update.run(watched, NOW);
        update.run(watched, LATER);

        assertThat(api.writes(patch)).singleElement().asString().contains(LABEL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PATCH secrets", "PATCH leases"})
    void aRefusedPatchIsReportedAndRetriedAfterAPause(String patch) {
        api.refuse(patch + ".*", 403);
        update.run(watched, NOW);
        update.run(watched, LATER.minusSeconds(1));

        assertThat(api.writes(patch)).hasSize(1);
        assertThat(api.writes("POST events"))
                .singleElement()
                .asString()
                .contains("ObjectRefused", StubApi.REFUSAL, LABEL);

        api.refuseNothing();
        update.run(watched, LATER);

        assertThat(api.writes(patch)).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PATCH secrets", "PATCH leases"})
    void aPatchThatFailedIsRetriedByTheNextReconcile(String patch) {
        api.refuse(patch + ".*", 503);
        assertThatThrownBy(() -> update.run(watched, NOW)).isInstanceOf(KubernetesClientException.class);

        api.refuseNothing();
        update.run(watched, NOW);

        assertThat(api.writes(patch)).hasSize(2);
    }

    @Test
    void aLeaseOfSomethingElseIsLeftAlone() {
        api.add(Lease.class, "metadata: {name: testnet-funding, uid: l, resourceVersion: '1'}");

        update.run(watched, NOW);

        assertThat(api.writes("PATCH leases")).isEmpty();
    }
}
