package io.timecoin.operator.controller.resources;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.EnvSetting;
import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.node.settings.Setting;
import io.timecoin.operator.platform.SpecSettings;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionResult;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.operator.rollout.text.MessageText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds a node's environment: the operator's variables, which identify the node, and those of its pool. */
public final class NodeEnvironment {

    private static final String POD = "POD_NAME";
    private static final String NAME = Setting.NAME.variable();
    private static final String ADDRESS = Setting.P2P_ADVERTISE.variable();
    private static final List<String> OWN = List.of(POD, NAME, ADDRESS);

    /** A reference as the kubelet expands it, whose name is the group; or the escape, which hides one. */
    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)]*)\\)");

    private NodeEnvironment() {}

    /** Returns a condition if the spec sets reserved variables: each masternode needs its own name and address. */
    public static Optional<ConditionResult> ignored(TimeNetwork network) {
        List<String> ignored =
                network.getSpec().masternodes().stream()
                        .flatMap(pool -> ignored(pool).map(name -> name + " of " + pool.name()))
                        .toList();
        return ignored.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        ConditionResult.no(
                                ConditionType.VARIABLES_APPLIED,
                                ConditionReason.VARIABLE_IGNORED,
                                MessageText.abbreviate(ignored)
                                        + ": the operator sets it for each masternode; remove it from env"));
    }

    private static Stream<String> ignored(MasternodePool pool) {
        return pool.env().stream().map(EnvSetting::name).filter(OWN::contains);
    }

    static List<EnvVar> of(TimeNetwork network, MasternodePool pool) {
        List<EnvVar> all = new ArrayList<>();
        all.add(fromPod(POD, "metadata.name"));
        all.add(fromPod(NAME, "metadata.labels['" + Labels.MASTERNODE + "']"));
        all.add(plain(ADDRESS, ConfigMaps.peerAddress(network, "$(" + POD + ")")));
        SortedMap<String, EnvVar> settings = new TreeMap<>();
        NodeContainer.heap(pool).forEach((name, value) -> settings.put(name, plain(name, value)));
        new SpecSettings(network.getSpec())
                .environment(pool)
                .forEach(setting -> settings.put(setting.name(), of(setting)));
        settings.keySet().removeAll(OWN);
        while (!settings.isEmpty()) {
            moveAfterReferences(settings.firstKey(), settings, all);
        }
        return all;
    }

    /**
     * The kubelet expands only references to earlier variables. Apart from that they stay sorted by name, because
     * another order would restart the Pods.
     */
    private static void moveAfterReferences(String name, Map<String, EnvVar> left, List<EnvVar> ordered) {
        EnvVar variable = left.remove(name);
        if (variable == null) {
            return;
        }
        Matcher references = REFERENCE.matcher(Objects.requireNonNullElse(variable.getValue(), ""));
        while (references.find()) {
            if (references.group(1) != null) {
                moveAfterReferences(references.group(1), left, ordered);
            }
        }
        ordered.add(variable);
    }

    private static EnvVar of(EnvSetting setting) {
        return setting.valueFrom() == null
                ? plain(setting.name(), setting.value())
                : new EnvVarBuilder().withName(setting.name()).withValueFrom(setting.valueFrom()).build();
    }

    private static EnvVar plain(String name, String value) {
        return new EnvVarBuilder().withName(name).withValue(value).build();
    }

    private static EnvVar fromPod(String name, String path) {
        return new EnvVarBuilder()
                .withName(name)
                .withNewValueFrom()
                .withNewFieldRef()
                .withFieldPath(path)
                .endFieldRef()
                .endValueFrom()
                .build();
    }
}
