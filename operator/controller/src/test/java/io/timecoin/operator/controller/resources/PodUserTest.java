package io.timecoin.operator.controller.resources;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodSecurityContext;
import org.junit.jupiter.api.Test;

/** The user that the Pods run as. */
class PodUserTest {
    @Test
    void platformAssignedUserIsNotOverridden() {
        PodSecurityContext usual = contextOf(revision("replicas: 3"));
        PodSecurityContext onOpenShift = contextOf(revision("replicas: 3").withPlatformAssignedUsers());

        assertThat(usual.getRunAsUser()).isEqualTo(65_532);
        assertThat(onOpenShift.getRunAsUser()).isNull();
        assertThat(onOpenShift.getRunAsGroup()).isNull();
        assertThat(onOpenShift.getFsGroup()).isNull();
        assertThat(onOpenShift.getRunAsNonRoot()).isTrue();
        assertThat(onOpenShift.getSeccompProfile()).isEqualTo(usual.getSeccompProfile());
    }

    @Test
    void poolSecurityContextAppliesOnEveryPlatform() {
        RevisionContent revision = revision("podSecurityContext: {runAsUser: 1000, runAsNonRoot: true, fsGroup: 2000}");

        assertThat(contextOf(revision).getRunAsUser()).isEqualTo(1_000);
        assertThat(contextOf(revision.withPlatformAssignedUsers())).isEqualTo(contextOf(revision));
        assertThat(contextOf(revision).getFsGroup()).isEqualTo(2_000);
    }

    private static PodSecurityContext contextOf(RevisionContent revision) {
        return requireNonNull(revision.pools().get("gold")).getSpec().getSecurityContext();
    }

    private static RevisionContent revision(String settings) {
        return RevisionContent.of(GoldPool.network(settings));
    }
}
