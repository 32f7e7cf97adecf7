package io.timecoin.timenet.local.process;

import io.timecoin.crds.v1alpha1.spec.EnvSetting;
import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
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
        spec.masternodes().forEach(pool -> environment.put(pool.name(), settings(pool)));
        return new RevisionTemplate(Revision.of(spec).id(), spec.image(), environment);
    }

    /** Skips {@code valueFrom} entries, which refer to Kubernetes objects. */
    private static SortedMap<String, String> settings(MasternodePool pool) {
        SortedMap<String, String> settings = new TreeMap<>();
        for (EnvSetting setting : pool.env()) {
            if (setting.valueFrom() == null) {
                settings.put(setting.name(), setting.value());
            }
        }
        return settings;
    }

    /** Returns a pool's environment; empty if this revision has no such pool. */
    public SortedMap<String, String> environmentOf(String pool) {
        return environment.getOrDefault(pool, new TreeMap<>());
    }
}
