package io.timecoin.operator.controller.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.timecoin.operator.controller.StubApi;
import io.timecoin.operator.controller.apply.Applier;
import io.timecoin.operator.controller.observe.ClusterView;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionResult;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a claim's status says about an expansion to 10Gi that the API server has accepted. */
class VolumeExpansionTest {
    @AutoClose private final StubApi api = new StubApi();

    VolumeExpansionTest() throws IOException {}

    @ParameterizedTest
    @ValueSource(strings = {"ControllerResizeError", "NodeResizeError"})
    void anExpansionThatFailsLaterIsRefusedInTheProvidersWords(String type) {
        ConditionResult result =
                expand(
                        "5Gi",
                        "{type: Resizing, status: 'True'}, {type: %s, status: 'True', message: \"disk quota\\n reached\"}"
                                .formatted(type));

        assertThat(result.reason()).isEqualTo(ConditionReason.VOLUME_GROWTH_REFUSED);
        assertThat(result.message())
                .startsWith("data-testnet-gold-0-0 has 5Gi, wants 10Gi: disk quota reached; ")
                .doesNotContain("allowVolumeExpansion");
    }

    @Test
    void aLongErrorIsShortened() {
        ConditionResult result =
                expand("5Gi", "{type: NodeResizeError, status: 'True', message: %s}".formatted("x".repeat(40_000)));

        assertThat(result.message()).contains("xxx…").hasSizeLessThan(1_000);
    }

    @ParameterizedTest
    @CsvSource({
        "5Gi,  Resizing,              True,  VOLUMES_GROWING",
        "5Gi,  ControllerResizeError, False, VOLUMES_GROWING",
        "5Gi,  ControllerResizeError, True,  VOLUME_GROWTH_REFUSED",
        "10Gi, ControllerResizeError, True,  AS_EXPECTED"
    })
    void onlyACurrentErrorOfATooSmallVolumeCounts(String capacity, String type, String status, ConditionReason reason) {
        assertThat(expand(capacity, "{type: %s, status: '%s'}".formatted(type, status)).reason()).isEqualTo(reason);
    }

    private ConditionResult expand(String capacity, String conditions) {
        Applier applier = api.applier("");
        PersistentVolumeClaim claim =
                api.add(
                        PersistentVolumeClaim.class,
                        """
                        metadata: {name: data-testnet-gold-0-0, labels: {time-coin.io/pool: gold}}
                        spec: {resources: {requests: {storage: 10Gi}}}
                        status: {phase: Bound, capacity: {storage: %s}, conditions: [%s]}
                        """
                                .formatted(capacity, conditions));
        ClusterView cluster = new ClusterView(applier.network(), kind -> Stream.of(claim).filter(kind::isInstance));
        return new VolumeExpansion(applier.network(), cluster, applier, new StorageClasses(applier.client()))
                .expand(List.of(), Instant.EPOCH);
    }
}
