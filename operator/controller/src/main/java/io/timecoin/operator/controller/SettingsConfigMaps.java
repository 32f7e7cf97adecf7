package io.timecoin.operator.controller;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.controller.apply.Applier;
import io.timecoin.operator.controller.apply.IncidentException;
import io.timecoin.operator.controller.observe.ClusterView;
import io.timecoin.operator.controller.observe.VersionCache;
import io.timecoin.operator.controller.resources.ConfigMaps;
import io.timecoin.operator.controller.resources.NodeConfigFile;
import io.timecoin.operator.platform.kubernetes.Names;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Manages the ConfigMaps with the nodes' settings. Each is immutable and named after the hash of its text. */
final class SettingsConfigMaps {
    private final TimeNetwork network;
    private final ClusterView cluster;
    private final Applier applier;
    private final VersionCache<NodeConfigFile> lastSeen;
    private final Names names;
    private final NodeConfigFile current;

    SettingsConfigMaps(
            TimeNetwork network, ClusterView cluster, Applier applier, VersionCache<NodeConfigFile> lastSeen) {
        this.network = network;
        this.cluster = cluster;
        this.applier = applier;
        this.lastSeen = lastSeen;
        this.names = new Names(network.getMetadata().getName());
        this.current = NodeConfigFile.of(network.getSpec());
    }

    /**
     * Creates, repairs or adopts the settings ConfigMaps that Pods mount. Those of an earlier spec are repaired from
     * this process's cache.
     */
    void ensure(Set<String> mounted) throws IncidentException {
        for (String name : mounted.stream().filter(names::isSettings).toList()) {
            String key = network.getMetadata().getUid() + "/" + name;
            Optional<NodeConfigFile> text =
                    Stream.of(
                                    Optional.of(current),
                                    cluster.find(ConfigMap.class, name).map(SettingsConfigMaps::textOf),
                                    lastSeen.find(key, name))
                            .flatMap(Optional::stream)
                            .filter(candidate -> names.settings(candidate.hash()).equals(name))
                            .findFirst();
            if (text.isPresent()) {
                lastSeen.put(key, name, text.get());
                ensure(ConfigMaps.settings(network, text.get()));
            }
        }
    }

    private void ensure(ConfigMap wanted) throws IncidentException {
        ObjectMeta metadata = wanted.getMetadata();
        Optional<ConfigMap> live =
                cluster.find(ConfigMap.class, metadata.getName())
                        .filter(seen -> seen.getData().equals(wanted.getData()))
                        .or(() -> applier.read(wanted));
        if (live.isEmpty()) {
            applier.createOnce(wanted);
        } else if (live.get().getData().equals(wanted.getData())) {
            applier.adopt(live.get(), metadata.getLabels(), metadata.getOwnerReferences());
        } else {
            applier.requireOwned(live.get());
            applier.delete(live.get());
            applier.createOnce(wanted);
        }
    }

    private static NodeConfigFile textOf(ConfigMap file) {
        return new NodeConfigFile(file.getData().getOrDefault(ConfigMaps.SETTINGS_FILE, ""));
    }

    /** Deletes the settings ConfigMaps that are neither mounted nor desired. */
    void removeUnused(Stream<String> mounted) {
        Set<String> used =
                Stream.concat(Stream.of(names.settings(current.hash())), mounted)
                        .collect(Collectors.toUnmodifiableSet());
        cluster.all(ConfigMap.class).stream()
                .filter(file -> names.isSettings(file.getMetadata().getName()))
                .filter(file -> !used.contains(file.getMetadata().getName()))
                .forEach(applier::delete);
    }
}
