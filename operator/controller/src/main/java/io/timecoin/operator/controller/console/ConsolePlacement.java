package io.timecoin.operator.controller.console;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.operator.controller.resources.NodeContainer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Chooses the hosts and resources of a console's Pod. What {@code spec.console} leaves open follows the first pool, so
 * that the policies which admit the masternodes admit the console too.
 *
 * @param live the console's Deployment, if it exists
 */
record ConsolePlacement(TimeNetworkSpec spec, Optional<Deployment> live) {
    private static final Map<String, Quantity> REQUESTS =
            Map.of("cpu", new Quantity("10m"), "memory", new Quantity("160Mi"));
    private static final Quantity MEMORY_LIMIT = new Quantity("320Mi");

    /** Besides memory, the limits that a quota can make mandatory. */
    private static final Set<String> INHERITED_LIMITS = Set.of("cpu", "ephemeral-storage");

    /** How the API server words a refusal by a LimitRange. */
    private static final Pattern LIMIT_RANGE = Pattern.compile("imum \\S+ usage per|limit to request ratio");

    Map<String, String> nodeSelector() {
        return Objects.requireNonNullElse(spec.console().nodeSelector(), pool().nodeSelector());
    }

    List<Toleration> tolerations() {
        return Objects.requireNonNullElse(spec.console().tolerations(), pool().tolerations());
    }

    Optional<Affinity> affinity() {
        return Optional.ofNullable(pool().affinity())
                .filter(_ -> spec.console().nodeSelector() == null)
                .map(Affinity::getNodeAffinity)
                .map(hosts -> new AffinityBuilder().withNodeAffinity(hosts).build());
    }

    /**
     * A masternode may ask for gigabytes, so the console takes the pool's resources only once a LimitRange has refused
     * its own.
     */
    ResourceRequirements resources() {
        ResourceRequirements own = spec.console().resources();
        if (own != null) {
            return own;
        }
        ResourceRequirements ofPool = NodeContainer.resources(pool());
        boolean hasFallenBack =
                live.map(known -> known.getSpec().getTemplate().getSpec().getContainers().getFirst().getResources())
                        .filter(ofPool::equals)
                        .isPresent();
        if (hasFallenBack || live.flatMap(ConsolePlacement::refusal).filter(LIMIT_RANGE.asPredicate()).isPresent()) {
            return ofPool;
        }
        Map<String, Quantity> limits = new TreeMap<>(ofPool.getLimits());
        limits.keySet().retainAll(INHERITED_LIMITS);
        limits.put("memory", MEMORY_LIMIT);
        return new ResourceRequirementsBuilder().withRequests(new TreeMap<>(REQUESTS)).withLimits(limits).build();
    }

    /** Returns why the API server refuses the Deployment's Pod, if it does. */
    static Optional<String> refusal(Deployment deployment) {
        return Stream.ofNullable(deployment.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(condition ->
                        "ReplicaFailure".equals(condition.getType()) && "True".equals(condition.getStatus()))
                .map(condition -> String.valueOf(condition.getMessage()))
                .findFirst();
    }

    private MasternodePool pool() {
        return spec.masternodes().getFirst();
    }
}
