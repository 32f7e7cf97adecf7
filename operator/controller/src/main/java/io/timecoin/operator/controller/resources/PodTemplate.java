package io.timecoin.operator.controller.resources;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Builds a pool's Pod template, which meets the restricted Pod Security Standard. {@link MasternodeStatefulSet} adds
 * the parts that differ per masternode.
 */
final class PodTemplate {

    static final String DATA_DIRECTORY = "/var/lib/time";
    static final String KEY_DIRECTORY = "/etc/time/key";
    static final String GENESIS_DIRECTORY = "/etc/time/genesis";
    static final String PEERS_DIRECTORY = "/etc/time/peers";

    private static final String SETTINGS_FILE = "/etc/time/node.yaml";

    /** Covers the ten minutes that a masternode may delay its shutdown for the quorum, plus closing on a slow disk. */
    private static final long GRACE_SECONDS = 630;

    /** User and group of the image; the group may read the key and write the volume. */
    private static final long USER = 65_532;

    /** Readable by owner and group only: a node rejects a world-readable key. */
    static final int KEY_MODE = 0440;

    private PodTemplate() {}

    static PodTemplateSpec of(TimeNetwork network, MasternodePool pool, NodeConfigFile settings) {
        SortedMap<String, String> labels = new TreeMap<>(pool.labels());
        labels.put(Labels.TIER, Labels.text(pool.tier()));
        return new PodTemplateSpecBuilder()
                .withNewMetadata()
                .withLabels(labels)
                .withAnnotations(annotations(network, pool))
                .endMetadata()
                .withNewSpec()
                .withServiceAccountName(pool.serviceAccountName())
                .withAutomountServiceAccountToken(pool.serviceAccountName() == null ? false : null)
                .withEnableServiceLinks(false)
                .withTerminationGracePeriodSeconds(GRACE_SECONDS)
                .withSecurityContext(
                        Optional.ofNullable(pool.podSecurityContext()).orElseGet(PodTemplate::securityContext))
                .withImagePullSecrets(
                        network.getSpec().imagePullSecrets().stream()
                                .map(secret -> new LocalObjectReference(secret.name()))
                                .toList())
                .withPriorityClassName(pool.priorityClassName())
                .withNodeSelector(pool.nodeSelector())
                .withTolerations(pool.tolerations())
                .withAffinity(HostAntiAffinity.addTo(pool.affinity(), network.getMetadata().getName()))
                .withTopologySpreadConstraints(spread(network, pool))
                .withInitContainers(pool.initContainers().stream().map(PodTemplate::restricted).toList())
                .withContainers(NodeContainer.of(network, pool))
                .withVolumes(volumes(network, settings))
                .addAllToVolumes(RpcVolumes.volumes(network))
                .addAllToVolumes(pool.volumes())
                .endSpec()
                .build();
    }

    /** Includes {@code rollout.restartAt}, because a revision with an unchanged template restarts no Pod. */
    private static SortedMap<String, String> annotations(TimeNetwork network, MasternodePool pool) {
        SortedMap<String, String> annotations = new TreeMap<>(pool.annotations());
        Optional.ofNullable(network.getSpec().rollout().restartAt())
                .ifPresent(wish -> annotations.put(Labels.RESTART_AT, wish));
        return annotations;
    }

    /**
     * Whether they differ at most in what newer operators add, or in a {@code rollout.restartAt} that the spec no
     * longer has. Neither is a reason to restart a Pod.
     */
    static boolean areEquivalent(PodTemplateSpec one, PodTemplateSpec other, TimeNetwork network) {
        // Normalizing copies both templates several times, and most revisions differ in the image.
        return images(one).equals(images(other))
                && (one.equals(other) || normalized(one, network).equals(normalized(other, network)));
    }

    private static List<String> images(PodTemplateSpec template) {
        return template.getSpec().getContainers().stream().map(Container::getImage).toList();
    }

    private static PodTemplateSpec normalized(PodTemplateSpec template, TimeNetwork network) {
        Map<String, String> annotations = new TreeMap<>(template.getMetadata().getAnnotations());
        if (!Objects.equals(annotations.get(Labels.RESTART_AT), network.getSpec().rollout().restartAt())) {
            annotations.remove(Labels.RESTART_AT);
        }
        return new PodTemplateSpecBuilder(EarlierTemplates.normalized(template, network.getMetadata().getName()))
                .editMetadata()
                .withAnnotations(annotations)
                .endMetadata()
                .build();
    }

    /** Removes the default user and group, for platforms such as OpenShift that assign them per namespace. */
    static PodTemplateSpec withPlatformAssignedUser(PodTemplateSpec template) {
        return securityContext().equals(template.getSpec().getSecurityContext())
                ? new PodTemplateSpecBuilder(template)
                        .editSpec()
                        .editSecurityContext()
                        .withRunAsUser(null)
                        .withRunAsGroup(null)
                        .withFsGroup(null)
                        .endSecurityContext()
                        .endSpec()
                        .build()
                : template;
    }

    /** Gives a container without a security context the restricted one, so that the Pod still meets the standard. */
    private static Container restricted(Container container) {
        return container.getSecurityContext() == null
                ? new ContainerBuilder(container)
                        .withSecurityContext(NodeContainer.restrictedSecurityContext().build())
                        .build()
                : container;
    }

    private static PodSecurityContext securityContext() {
        return new PodSecurityContextBuilder()
                .withRunAsNonRoot(true)
                .withRunAsUser(USER)
                .withRunAsGroup(USER)
                .withFsGroup(USER)
                .withFsGroupChangePolicy("OnRootMismatch")
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .build();
    }

    private static List<TopologySpreadConstraint> spread(TimeNetwork network, MasternodePool pool) {
        return pool.topologySpreadConstraints().isEmpty()
                ? Stream.of("topology.kubernetes.io/zone", "kubernetes.io/hostname")
                        .map(domain -> spread(network, domain))
                        .toList()
                : pool.topologySpreadConstraints();
    }

    private static TopologySpreadConstraint spread(TimeNetwork network, String domain) {
        return new TopologySpreadConstraintBuilder()
                .withMaxSkew(1)
                .withTopologyKey(domain)
                .withWhenUnsatisfiable("ScheduleAnyway")
                .withNewLabelSelector()
                .withMatchLabels(Labels.selectingPods(network.getMetadata().getName()))
                .endLabelSelector()
                .build();
    }

    static Map<String, String> mounts() {
        SortedMap<String, String> mounts = new TreeMap<>();
        mounts.put(Names.DATA_VOLUME, DATA_DIRECTORY);
        mounts.put("genesis", GENESIS_DIRECTORY);
        mounts.put(Names.KEY_VOLUME, KEY_DIRECTORY);
        mounts.put("peers", PEERS_DIRECTORY);
        mounts.put(Names.SETTINGS_VOLUME, SETTINGS_FILE);
        mounts.put(Names.TMP_VOLUME, "/tmp");
        return mounts;
    }

    private static List<Volume> volumes(TimeNetwork network, NodeConfigFile settings) {
        Names names = Names.of(network);
        return List.of(
                genesis(network, names),
                configMap("peers", names.peers()),
                configMap(Names.SETTINGS_VOLUME, names.settings(settings.hash())),
                new VolumeBuilder()
                        .withName(Names.KEY_VOLUME)
                        .withNewSecret()
                        .withDefaultMode(KEY_MODE)
                        .endSecret()
                        .build(),
                new VolumeBuilder()
                        .withName(Names.TMP_VOLUME)
                        .withNewEmptyDir()
                        .withSizeLimit(new Quantity("128Mi"))
                        .endEmptyDir()
                        .build());
    }

    /** The volume is optional on a joined chain, whose genesis is fetched from the nodes later. */
    private static Volume genesis(TimeNetwork network, Names names) {
        Volume volume = configMap("genesis", names.genesis());
        if (network.getSpec().chain().join() != null) {
            volume.getConfigMap().setOptional(true);
        }
        return volume;
    }

    private static Volume configMap(String name, String configMap) {
        return new VolumeBuilder().withName(name).withNewConfigMap().withName(configMap).endConfigMap().build();
    }
}
