package io.timecoin.operator.controller.storage;

import static io.timecoin.operator.controller.observe.OptionalReads.unlessForbidden;

import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.VersionInfo;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.KubernetesResourceUtil;
import io.timecoin.operator.controller.resources.VolumeClaim;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Timestamps;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the capabilities of the cluster's storage classes. A namespace-scoped operator may not read them; it then
 * skips the checks that depend on them.
 */
public final class StorageClasses {
    static final String IS_DEFAULT = "storageclass.kubernetes.io/is-default-class";

    /** Kubernetes still honours this earlier form. */
    private static final String IS_DEFAULT_BETA = "storageclass.beta.kubernetes.io/is-default-class";

    private static final Pattern VERSION = Pattern.compile("v1\\.(\\d{1,3})");
    private static final int FS_GROUP_SINCE_MINOR = 32;

    private final KubernetesClient client;
    private final Map<String, String> accessModes = new HashMap<>();

    /** Creates an instance for one reconcile. */
    public StorageClasses(KubernetesClient client) {
        this.client = client;
    }

    /** The names of all classes; empty if they cannot be read. */
    Optional<List<String>> names() {
        return unlessForbidden(() -> Optional.of(all())).map(StorageClasses::names);
    }

    /**
     * Returns the strictest access mode that the class supports: ReadWriteOncePod for a CSI driver, if the kubelet then
     * still applies {@code fsGroup}.
     *
     * @param name null for the default class
     */
    String accessMode(@Nullable String name) {
        return accessModes.computeIfAbsent(
                name == null ? "" : name,
                _ ->
                        find(name).filter(this::supportsReadWriteOncePod).isPresent()
                                ? VolumeClaim.READ_WRITE_ONCE_POD
                                : VolumeClaim.READ_WRITE_ONCE);
    }

    /** Whether the class is known not to allow volume expansion. */
    boolean forbidsExpansion(@Nullable String name) {
        return find(name).filter(found -> !Boolean.TRUE.equals(found.getAllowVolumeExpansion())).isPresent();
    }

    private Optional<StorageClass> find(@Nullable String name) {
        if (name == null) {
            return unlessForbidden(() -> defaultOf(all()));
        }
        return KubernetesResourceUtil.isValidSubdomainName(name)
                ? read(client.storage().v1().storageClasses().withName(name))
                : Optional.empty();
    }

    private List<StorageClass> all() {
        return client.storage().v1().storageClasses().list().getItems();
    }

    private boolean supportsReadWriteOncePod(StorageClass storageClass) {
        return read(client.storage().v1().csiDrivers().withName(storageClass.getProvisioner()))
                .filter(driver -> appliesFsGroup(driver.getSpec().getFsGroupPolicy(), client::getKubernetesVersion))
                .isPresent();
    }

    /**
     * Before Kubernetes 1.32, the default policy skips {@code fsGroup} for ReadWriteOncePod, and the node cannot write
     * its volume.
     */
    static boolean appliesFsGroup(@Nullable String policy, Supplier<VersionInfo> cluster) {
        if ("File".equals(policy) || "None".equals(policy)) {
            return true;
        }
        Matcher version = VERSION.matcher(String.valueOf(cluster.get().getGitVersion()));
        return version.lookingAt() && Integer.parseInt(version.group(1)) >= FS_GROUP_SINCE_MINOR;
    }

    /** Of several default classes, Kubernetes takes the newest, and of equally new ones the first by name. */
    static Optional<StorageClass> defaultOf(List<StorageClass> classes) {
        return classes.stream()
                .filter(StorageClasses::isDefault)
                .min(
                        Comparator.comparing(Timestamps::createdAt)
                                .reversed()
                                .thenComparing(found -> found.getMetadata().getName()));
    }

    private static boolean isDefault(StorageClass storageClass) {
        return Stream.of(IS_DEFAULT, IS_DEFAULT_BETA)
                .flatMap(key -> Labels.findAnnotation(storageClass, key).stream())
                .anyMatch("true"::equals);
    }

    private static <T> Optional<T> read(Resource<T> object) {
        return unlessForbidden(() -> Optional.ofNullable(object.get()));
    }

    private static List<String> names(List<StorageClass> classes) {
        return classes.stream().map(found -> found.getMetadata().getName()).sorted().toList();
    }
}
