package io.timecoin.operator.rollout.simulation;

import io.timecoin.operator.rollout.network.Revision;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What each revision of a {@link FakeNetwork} does to the nodes that run it. A pool's own entry overrides the
 * revision's.
 */
final class FakeImages {
    private record Key(String revision, Optional<String> pool) {}

    private record LateFault(Duration after, Behaviour behaviour) {}

    private final Map<Key, Behaviour> behaviours = new HashMap<>();
    private final Map<Key, Defect> defects = new HashMap<>();
    private final Map<String, LateFault> lateFaults = new HashMap<>();
    private final Map<String, String> versions = new HashMap<>();

    private final Map<String, Behaviour> spoiled = new HashMap<>();

    /** Sets what a start in these pools reads, and makes it good in all others. */
    void spoilStarts(Set<String> pools, Behaviour behaviour) {
        spoiled.clear();
        pools.forEach(pool -> spoiled.put(pool, behaviour));
    }

    Optional<Behaviour> spoiled(String pool) {
        return Optional.ofNullable(spoiled.get(pool));
    }

    void define(Revision revision, Optional<String> pool, Behaviour behaviour) {
        behaviours.put(new Key(revision.id(), pool), behaviour);
        versions.put(revision.id(), revision.version());
    }

    void define(Revision revision, Optional<String> pool, Defect defect) {
        defects.put(new Key(revision.id(), pool), defect);
    }

    void define(Revision revision, Duration after, Behaviour behaviour) {
        lateFaults.put(revision.id(), new LateFault(after, behaviour));
    }

    /** Gives a node that has just started the traits of its revision, and those of its own ailment. */
    void imprint(FakeNode node) {
        Optional<Defect> defect = find(defects, node);
        node.imageMissing = defect.equals(Optional.of(Defect.UNPULLABLE));
        node.version = versions.getOrDefault(node.running, "");
        node.behaviour =
                node.crashesOn.test(node.running)
                        ? Behaviour.CRASHES
                        : node.spoiled.or(() -> find(behaviours, node)).orElse(Behaviour.GOOD);
        Optional<LateFault> late = Optional.ofNullable(lateFaults.get(node.running));
        node.lateFault = late.map(LateFault::behaviour);
        node.worksFor = late.map(LateFault::after).orElse(Duration.ZERO);
        node.signsOnce = defect.equals(Optional.of(Defect.SIGNS_ONCE));
        node.abstains = defect.equals(Optional.of(Defect.ABSTAINS));
        node.ignoresPayments = defect.equals(Optional.of(Defect.IGNORES_PAYMENTS));
        node.refusesClients = defect.equals(Optional.of(Defect.REFUSES_CLIENTS));
        node.proposes = !defect.equals(Optional.of(Defect.NEVER_PROPOSES));
        node.unschedulable =
                node.unschedulableOn.test(node.running) || defect.equals(Optional.of(Defect.UNSCHEDULABLE));
    }

    private static <T> Optional<T> find(Map<Key, T> traits, FakeNode node) {
        return Optional.ofNullable(traits.get(new Key(node.running, Optional.of(node.pool))))
                .or(() -> Optional.ofNullable(traits.get(new Key(node.running, Optional.empty()))));
    }
}
