package io.timecoin.timenet.local.process;

import static java.util.Objects.requireNonNullElseGet;

import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.operator.platform.SpecSettings;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.network.RevisionFields;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A stored revision: everything needed to start a masternode on it, even after the spec has changed.
 *
 * @param environment the environment variables by pool, also of pools that left the spec while their masternodes ran
 * @param fields the hashes of {@link RevisionFields}; empty in a file that 1.2.0 or older wrote
 */
public record RevisionTemplate(
        String id,
        String image,
        SortedMap<String, SortedMap<String, String>> environment,
        SortedMap<String, String> fields) {
    public RevisionTemplate {
        fields = requireNonNullElseGet(fields, TreeMap::new);
    }

    /** Creates the template of a spec's revision. */
    public static RevisionTemplate of(TimeNetworkSpec spec) {
        SortedMap<String, SortedMap<String, String>> environment = new TreeMap<>();
        SpecSettings settings = new SpecSettings(spec);
        for (MasternodePool pool : spec.masternodes()) {
            environment.put(pool.name(), new TreeMap<>(settings.literalEnvironment(pool)));
        }
        return new RevisionTemplate(
                Revision.of(spec).id(), spec.image(), environment, RevisionFields.of(spec).hashes());
    }

    /** Returns a pool's environment; empty if this revision has no such pool. */
    public SortedMap<String, String> environmentOf(String pool) {
        return environment.getOrDefault(pool, new TreeMap<>());
    }

    /** Whether a pool's masternodes run the same under both revisions, so that switching needs no restart. */
    public boolean isEquivalent(RevisionTemplate other, String pool, RevisionFields desired) {
        RevisionFields own = new RevisionFields(fields);
        RevisionFields others = new RevisionFields(other.fields);
        if (own.hasPool(pool) && others.hasPool(pool)) {
            return own.isEquivalent(others, pool, desired);
        }
        return (hasDropped(pool) || other.hasDropped(pool))
                && image.equals(other.image)
                && Objects.equals(environment.get(pool), other.environment.get(pool));
    }

    private boolean hasDropped(String pool) {
        RevisionFields known = new RevisionFields(fields);
        return known.isKnown() && !known.hasPool(pool) && environment.containsKey(pool);
    }

    /** Returns a copy with the variables that a dropped pool has in another revision, if it has any. */
    RevisionTemplate withPoolOf(RevisionTemplate other, String pool) {
        SortedMap<String, SortedMap<String, String>> more = new TreeMap<>(environment);
        if (other.environment.containsKey(pool)) {
            more.put(pool, other.environmentOf(pool));
        }
        return new RevisionTemplate(id, image, more, fields);
    }
}
