package io.timecoin.operator.controller.storage;

import static io.timecoin.operator.controller.TestSerialization.KUBERNETES;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionResult;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnboundClaimsTest {
    private static final Instant CREATED = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void aClaimThatGetsNeitherAClassNorAVolumeIsReportedWithTheRemedy() {
        ConditionResult result = condition("", 60).orElseThrow();

        assertThat(result.reason()).isEqualTo(ConditionReason.STORAGE_CLASS_MISSING);
        assertThat(result.message())
                .contains(
                        "no default StorageClass",
                        "data-testnet-gold-0-0",
                        "storageclass CLASS storageclass.kubernetes.io/is-default-class=true");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    `` | 5
                    volumeName: made-by-hand | 60
                    storageClassName: gp3 | 60
                    storageClassName: '' | 60
                    """)
    void aClaimThatIsNewOrBoundOrNamesItsClassIsNot(String spec, int age) {
        assertThat(condition(spec, age)).isEmpty();
    }

    private static Optional<ConditionResult> condition(String spec, int ageSeconds) {
        String yaml =
                """
                metadata: {name: data-testnet-gold-0-0, creationTimestamp: '%s'}
                spec: {%s}
                """
                        .formatted(CREATED, spec);
        return UnboundClaims.condition(
                List.of(KUBERNETES.unmarshal(yaml, PersistentVolumeClaim.class)), CREATED.plusSeconds(ageSeconds));
    }
}
