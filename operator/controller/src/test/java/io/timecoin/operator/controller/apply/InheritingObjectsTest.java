package io.timecoin.operator.controller.apply;

import static io.timecoin.operator.controller.TestSerialization.KUBERNETES;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.timecoin.crds.v1alpha1.spec.InheritedMetadata;
import io.timecoin.operator.platform.kubernetes.Inheritance;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InheritingObjectsTest {
    private static final InheritingObjects PAY = inheriting("pay");

    /** Each {@code metadata} is a place that must inherit. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "apiVersion: v1, kind: Service, spec: {selector: {app: a}}",
                "apiVersion: monitoring.coreos.com/v1, kind: ServiceMonitor, spec: {selector: {matchLabels: {app: a}}}",
                "apiVersion: apps/v1, kind: Deployment, spec: {selector: {matchLabels: {app: a}}, template: {metadata: {name: a}}}",
                "apiVersion: apps/v1, kind: StatefulSet, spec: {selector: {matchLabels: {app: a}}, template: {metadata: {name: a}}, volumeClaimTemplates: [{metadata: {name: a}}]}",
                "apiVersion: batch/v1, kind: Job, spec: {template: {metadata: {name: a}}}",
                "apiVersion: batch/v1, kind: CronJob, spec: {jobTemplate: {spec: {template: {metadata: {name: a}}}}}"
            })
    void anObjectAndItsTemplatesInheritButNoSelector(String fields) {
        HasMetadata desired = KUBERNETES.unmarshal("---\n{metadata: {name: a}, " + fields + "}");

        JsonNode written = KUBERNETES.convertValue(PAY.of(desired, Optional.empty()), JsonNode.class);

        assertThat(written.findValues("metadata"))
                .isNotEmpty()
                .allMatch(metadata -> metadata.at("/labels/team").asText().equals("pay"));
        assertThat(written.findValues("selector")).noneMatch(one -> one.toString().contains("team"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    apiVersion: apps/v1, kind: StatefulSet, spec: {template: {metadata: {name: a}}, volumeClaimTemplates: [{metadata: {name: a}}]} | true
                    apiVersion: batch/v1, kind: Job, spec: {template: {metadata: {name: a}}} | false
                    apiVersion: batch/v1, kind: CronJob, spec: {jobTemplate: {spec: {template: {metadata: {name: a}}}}} | false
                    """)
    void reloaderSeesMasternodesButNoJobs(String fields, boolean isSeen) {
        Map<String, String> annotations =
                Map.of(
                        "reloader.stakater.com/auto", "true",
                        "secret.reloader.stakater.com/reload", "mine",
                        "cost-center", "7");
        InheritingObjects objects =
                new InheritingObjects(new Inheritance(new InheritedMetadata(Map.of(), annotations)));
        HasMetadata desired = KUBERNETES.unmarshal("---\n{metadata: {name: a}, " + fields + "}");

        JsonNode written = KUBERNETES.convertValue(objects.of(desired, Optional.empty()), JsonNode.class);

        assertThat(written.findValues("metadata"))
                .map(metadata -> metadata.path("annotations"))
                .allMatch(inherited -> inherited.has("cost-center"))
                .allMatch(inherited -> inherited.toString().contains("reloader") == isSeen);
    }

    @Test
    void anExistingClaimTemplateKeepsItsMetadata() {
        StatefulSet desired =
                new StatefulSetBuilder()
                        .withMetadata(new ObjectMeta())
                        .withNewSpec()
                        .withNewTemplate()
                        .withMetadata(new ObjectMeta())
                        .endTemplate()
                        .addNewVolumeClaimTemplate()
                        .withMetadata(new ObjectMeta())
                        .endVolumeClaimTemplate()
                        .endSpec()
                        .build();
        StatefulSet live = PAY.of(desired, Optional.empty());

        StatefulSet next = inheriting("ops").of(desired, Optional.of(live));

        assertThat(next.getSpec().getVolumeClaimTemplates()).isEqualTo(live.getSpec().getVolumeClaimTemplates());
        assertThat(next.getSpec().getTemplate().getMetadata().getLabels()).containsEntry("team", "ops");
    }

    private static InheritingObjects inheriting(String team) {
        return new InheritingObjects(new Inheritance(new InheritedMetadata(Map.of("team", team), Map.of())));
    }
}
