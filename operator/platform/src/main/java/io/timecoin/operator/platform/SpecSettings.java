package io.timecoin.operator.platform;

import io.timecoin.crds.v1alpha1.spec.EnvSetting;
import io.timecoin.crds.v1alpha1.spec.JoinSpec;
import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.node.settings.Setting;
import io.timecoin.operator.rollout.text.MessageText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Derives node settings from a spec, for Kubernetes, local networks and Compose.
 *
 * <p>The file has only what a rollout cannot change: the chain, and the platform's paths and addresses. Everything else
 * is in the environment, which each revision stores, so that a rollback restores it.
 */
public record SpecSettings(TimeNetworkSpec spec) {
    /**
     * Returns the variables of a pool's nodes. They override the file, and the last one of a name applies.
     *
     * <p>A spec field that becomes a variable goes before the pool's {@code env}, and only if it is set. For a pool
     * field {@code keepBlocks}, that would be:
     *
     * <pre>{@code
     * List<EnvSetting> variables = new ArrayList<>();
     * if (pool.keepBlocks() != null) {
     *     variables.add(new EnvSetting(Setting.KEEP_BLOCKS.variable(), pool.keepBlocks().toString()));
     * }
     * variables.addAll(pool.env());
     * return variables;
     * }</pre>
     */
    public List<EnvSetting> environment(MasternodePool pool) {
        return pool.env();
    }

    /** Returns {@link #environment} without the {@code valueFrom} entries, which refer to Kubernetes objects. */
    public Map<String, String> literalEnvironment(MasternodePool pool) {
        Map<String, String> variables = new LinkedHashMap<>();
        environment(pool).stream()
                .filter(variable -> variable.valueFrom() == null)
                .forEach(variable -> variables.put(variable.name(), variable.value()));
        return variables;
    }

    /**
     * Writes the settings into a node's file, and returns the file.
     *
     * @param platform the settings that depend on where the node runs, in the order in which they are written
     */
    public NodeYaml writeTo(NodeYaml file, List<Map.Entry<Setting, String>> platform) {
        file.set(Setting.NETWORK, MessageText.of(spec.chain().network()));
        platform.forEach(setting -> file.set(setting.getKey(), setting.getValue()));
        JoinSpec join = spec.chain().join();
        return join == null ? file : file.join(join);
    }
}
