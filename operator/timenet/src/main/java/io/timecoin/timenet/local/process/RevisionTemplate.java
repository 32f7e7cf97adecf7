package io.timecoin.timenet.local.process;

import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.operator.platform.SpecSettings;
import io.timecoin.operator.rollout.network.Revision;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A stored revision: everything needed to start a masternode on it, even after the spec has changed.
 *
 * @param environment the environment variables by pool
 */
public record RevisionTemplate(
        String id, String image, SortedMap<String, SortedMap<String, String>> environment) {

    /** Creates the template of a spec's revision. */
    public static RevisionTemplate of(TimeNetworkSpec spec) {
        SortedMap<String, SortedMap<String, String>> environment = new TreeMap<>();
        SpecSettings settings = new SpecSettings(spec);
        for (MasternodePool pool : spec.masternodes()) {
            environment.put(pool.name(), new TreeMap<>(settings.literalEnvironment(pool)));
        }
        return new RevisionTemplate(Revision.of(spec).id(), spec.image(), environment);
    }

    /** Returns a pool's environment; empty if this revision has no such pool. */
    public SortedMap<String, String> environmentOf(String pool) {
        return environment.getOrDefault(pool, new TreeMap<>());
    }
}
