package io.timecoin.operator.controller.resources;

import static io.timecoin.operator.controller.TestSerialization.KUBERNETES;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PodReferenceTest {
    @Test
    void aPodNeedsEverythingThatIsNotOptional() {
        PodSpec pod =
                KUBERNETES.unmarshal(
                        """
                        initContainers: [{name: a, envFrom: [{secretRef: {name: init}}, {secretRef: {name: spare, optional: true}}]}]
                        containers:
                        - name: b
                          envFrom: [{configMapRef: {name: settings}}]
                          env: [{name: A, valueFrom: {secretKeyRef: {name: token, key: a}}}, {name: B, value: b}]
                        volumes:
                        - {name: key, secret: {defaultMode: 288}}
                        - {name: shared, persistentVolumeClaim: {claimName: shared}}
                        - {name: all, projected: {sources: [{configMap: {name: ca}}]}}
                        """,
                        PodSpec.class);

        assertThat(PodReference.of(pod))
                .extracting(PodReference::describe)
                .containsExactly(
                        "Secret init",
                        "ConfigMap settings",
                        "the entry a of Secret token",
                        "PersistentVolumeClaim shared",
                        "ConfigMap ca");
    }

    @Test
    void aNamedEntryMustExist() {
        PodReference entry = new PodReference(Secret.class, "token", Optional.of("a"));

        assertThat(entry.isSatisfiedBy(new SecretBuilder().addToData("a", "").build())).isTrue();
        assertThat(entry.isSatisfiedBy(new SecretBuilder().addToData("b", "").build())).isFalse();
    }
}
