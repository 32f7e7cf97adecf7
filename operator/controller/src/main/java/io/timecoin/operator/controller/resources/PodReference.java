package io.timecoin.operator.controller.resources;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An object of its namespace without which a Pod cannot start.
 *
 * @param key the entry that it must have, if the Pod names one
 */
public record PodReference(Class<? extends HasMetadata> kind, String name, Optional<String> key) {
    /** Returns the ConfigMaps, Secrets and claims that a Pod needs, without the optional ones. */
    public static List<PodReference> of(PodSpec pod) {
        List<PodReference> found = new ArrayList<>();
        for (Container container :
                Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream()).toList()) {
            for (EnvFromSource source : container.getEnvFrom()) {
                Stream.ofNullable(source.getConfigMapRef())
                        .forEach(to -> add(found, ConfigMap.class, to.getName(), null, to.getOptional()));
                Stream.ofNullable(source.getSecretRef())
                        .forEach(to -> add(found, Secret.class, to.getName(), null, to.getOptional()));
            }
            for (EnvVarSource source :
                    container.getEnv().stream()
                            .flatMap(variable -> Stream.ofNullable(variable.getValueFrom()))
                            .toList()) {
                Stream.ofNullable(source.getConfigMapKeyRef())
                        .forEach(to -> add(found, ConfigMap.class, to.getName(), to.getKey(), to.getOptional()));
                Stream.ofNullable(source.getSecretKeyRef())
                        .forEach(to -> add(found, Secret.class, to.getName(), to.getKey(), to.getOptional()));
            }
        }
        pod.getVolumes().forEach(volume -> addVolume(found, volume));
        return found.stream().distinct().toList();
    }

    private static void addVolume(List<PodReference> found, Volume volume) {
        Stream.ofNullable(volume.getConfigMap())
                .forEach(to -> add(found, ConfigMap.class, to.getName(), null, to.getOptional()));
        Stream.ofNullable(volume.getSecret())
                .forEach(to -> add(found, Secret.class, to.getSecretName(), null, to.getOptional()));
        Stream.ofNullable(volume.getPersistentVolumeClaim())
                .forEach(to -> add(found, PersistentVolumeClaim.class, to.getClaimName(), null, false));
        for (VolumeProjection source :
                Stream.ofNullable(volume.getProjected()).flatMap(all -> all.getSources().stream()).toList()) {
            Stream.ofNullable(source.getConfigMap())
                    .forEach(to -> add(found, ConfigMap.class, to.getName(), null, to.getOptional()));
            Stream.ofNullable(source.getSecret())
                    .forEach(to -> add(found, Secret.class, to.getName(), null, to.getOptional()));
        }
    }

    /** A pool's template leaves the name of the key Secret open. */
    private static void add(
            List<PodReference> found,
            Class<? extends HasMetadata> kind,
            @Nullable String name,
            @Nullable String key,
            @Nullable Boolean isOptional) {
        if (name != null && !Boolean.TRUE.equals(isOptional)) {
            found.add(new PodReference(kind, name, Optional.ofNullable(key)));
        }
    }

    /** Whether the object of this kind and name has what the Pod needs. */
    public boolean isSatisfiedBy(HasMetadata object) {
        return key.isEmpty()
                || (object instanceof ConfigMap map && map.getData().containsKey(key.get()))
                || (object instanceof Secret secret && secret.getData().containsKey(key.get()));
    }

    /** Names it for a message. */
    public String describe() {
        return key.map(entry -> "the entry " + entry + " of ").orElse("") + kind.getSimpleName() + " " + name;
    }
}
