package io.timecoin.operator.controller.resources;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.PodAntiAffinityBuilder;
import io.timecoin.operator.platform.kubernetes.Labels;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds the anti-affinity that spreads a network's Pods over hosts. Topology spread constraints alone do not: the
 * scheduler ignores all of them on a host that lacks one of their labels, such as the zone.
 */
final class HostAntiAffinity {
    private static final int HIGHEST_WEIGHT = 100;

    private HostAntiAffinity() {}

    /** A pool's affinity, with this anti-affinity unless it has one of its own. */
    static Affinity addTo(@Nullable Affinity ofPool, String network) {
        Affinity affinity = Optional.ofNullable(ofPool).orElseGet(Affinity::new);
        return affinity.getPodAntiAffinity() == null
                ? new AffinityBuilder(affinity).withPodAntiAffinity(of(network)).build()
                : affinity;
    }

    private static PodAntiAffinity of(String network) {
        return new PodAntiAffinityBuilder()
                .addNewPreferredDuringSchedulingIgnoredDuringExecution()
                .withWeight(HIGHEST_WEIGHT)
                .withNewPodAffinityTerm()
                .withTopologyKey("kubernetes.io/hostname")
                .withNewLabelSelector()
                .withMatchLabels(Labels.selectingPods(network))
                .endLabelSelector()
                .endPodAffinityTerm()
                .endPreferredDuringSchedulingIgnoredDuringExecution()
                .build();
    }
}
