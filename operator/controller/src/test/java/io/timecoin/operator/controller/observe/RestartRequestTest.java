package io.timecoin.operator.controller.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartRequestTest {
    private static final Instant NOW = Instant.parse("2026-11-01T12:00:00Z");

    @ParameterizedTest
    @CsvSource({", , false", "11:00, , true", "11:00, 11:00, false", "11:30, 11:00, true"})
    void templateAnnotationRequestsARestart(String asked, String madeFor, boolean wanted) {
        Pod pod = pod("08:00");
        if (madeFor != null) {
            pod.getMetadata().getAnnotations().put(RestartRequest.RESTARTED_AT, madeFor);
        }
        StatefulSet set =
                new StatefulSetBuilder()
                        .withNewSpec()
                        .withNewTemplate()
                        .withNewMetadata()
                        .endMetadata()
                        .endTemplate()
                        .endSpec()
                        .build();
        if (asked != null) {
            set.getSpec().getTemplate().getMetadata().getAnnotations().put(RestartRequest.RESTARTED_AT, asked);
        }

        assertThat(RestartRequest.isPending(pod, Optional.of(set), Optional.empty(), NOW)).isEqualTo(wanted);
    }

    @ParameterizedTest
    @CsvSource({
        "08:00, 11:30, True, true",
        "08:00, 11:30, False, false",
        "08:00, 11:58, True, false",
        "11:45, 11:30, True, false"
    })
    void offlineVolumeExpansionRequestsOneRestart(String podMade, String pendingSince, String pending, boolean wanted) {
        PersistentVolumeClaim claim =
                new PersistentVolumeClaimBuilder()
                        .withNewStatus()
                        .addNewCondition()
                        .withType("FileSystemResizePending")
                        .withStatus(pending)
                        .withLastTransitionTime(at(pendingSince))
                        .endCondition()
                        .endStatus()
                        .build();

        assertThat(RestartRequest.isPending(pod(podMade), Optional.empty(), Optional.of(claim), NOW)).isEqualTo(wanted);
    }

    @Test
    void terminatingPodNeedsNoRestart() {
        Pod pod = pod("08:00");
        pod.getMetadata().setDeletionTimestamp(at("11:59"));
        StatefulSet set =
                new StatefulSetBuilder()
                        .withNewSpec()
                        .withNewTemplate()
                        .withNewMetadata()
                        .addToAnnotations(RestartRequest.RESTARTED_AT, "11:00")
                        .endMetadata()
                        .endTemplate()
                        .endSpec()
                        .build();

        assertThat(RestartRequest.isPending(pod, Optional.of(set), Optional.empty(), NOW)).isFalse();
    }

    private static Pod pod(String made) {
        return new PodBuilder().withNewMetadata().withCreationTimestamp(at(made)).endMetadata().build();
    }

    private static String at(String time) {
        return "2026-11-01T" + time + ":00Z";
    }
}
