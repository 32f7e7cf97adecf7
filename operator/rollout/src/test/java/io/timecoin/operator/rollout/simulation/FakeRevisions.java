package io.timecoin.operator.rollout.simulation;

import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.operator.rollout.network.Revision;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The templates that a platform stores for each revision, and the equivalences that it reports from them. */
final class FakeRevisions {
    /** What the masternodes of a pool run. */
    record Template(String image, Map<String, String> labels, Object env, Optional<String> restartAt) {
        /** Whether it differs in nothing but {@code restartAt}. */
        boolean runsLike(Template other) {
            return image.equals(other.image) && labels.equals(other.labels) && env.equals(other.env);
        }
    }

    private final FakeNetwork network;
    private final Map<String, Map<String, Template>> templates = new HashMap<>();

    private Optional<String> restartAt = Optional.empty();

    FakeRevisions(FakeNetwork network) {
        this.network = network;
    }

    /** Stores a spec's revision. A dropped pool that still has masternodes keeps its settings, with the new image. */
    void store(TimeNetworkSpec spec, boolean isStable) {
        restartAt = Optional.ofNullable(spec.rollout().restartAt());
        Map<String, Template> pools = templates.computeIfAbsent(Revision.of(spec).id(), _ -> new HashMap<>());
        for (MasternodePool pool : spec.masternodes()) {
            pools.put(pool.name(), new Template(spec.image(), pool.labels(), pool.env(), restartAt));
        }
        if (!isStable) {
            network.nodes()
                    .forEach(node ->
                            stored(node.assigned, node.pool)
                                    .ifPresent(old ->
                                            pools.putIfAbsent(
                                                    node.pool,
                                                    new Template(
                                                            spec.image(), old.labels(), old.env(), old.restartAt()))));
        }
    }

    /** Returns a template, without a restartAt that the spec no longer has. */
    Optional<Template> of(String revision, String pool) {
        return stored(revision, pool)
                .map(known ->
                        new Template(
                                known.image(),
                                known.labels(),
                                known.env(),
                                known.restartAt().filter(value -> restartAt.equals(Optional.of(value)))));
    }

    private Optional<Template> stored(String revision, String pool) {
        return Optional.ofNullable(templates.getOrDefault(revision, Map.of()).get(pool));
    }

    /** The templates of a revision, by pool. */
    Map<String, Template> poolsOf(String revision) {
        return Map.copyOf(templates.getOrDefault(revision, Map.of()));
    }

    Optional<Template> assignedTo(FakeNode node) {
        return of(node.assigned, node.pool);
    }

    /** Gives each masternode the revisions that are equivalent to its assigned one. */
    void report() {
        for (FakeNode node : network.nodes()) {
            Optional<Template> own = assignedTo(node);
            node.alike =
                    templates.keySet().stream()
                            .filter(revision -> own.isPresent() && of(revision, node.pool).equals(own))
                            .collect(Collectors.toSet());
        }
    }
}
