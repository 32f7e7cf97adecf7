package io.timecoin.timenet.platform;

import io.timecoin.operator.platform.SpecSecrets;
import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.operator.rollout.forecast.ChangePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The effect that applying a manifest would have.
 *
 * @param network the network's name
 * @param isNew whether the network does not exist yet
 * @param fields the spec fields that change, each with its old and new value
 * @param plan the resulting rollout and scaling steps
 */
public record ProposedChange(String network, boolean isNew, List<String> fields, ChangePlan plan) {
    public ProposedChange {
        fields = List.copyOf(fields);
    }

    /**
     * Compares the current desired state with a new one.
     *
     * @param known the current desired state; empty for a new network
     */
    public static ProposedChange of(Optional<TimeNetwork> known, TimeNetwork wanted, ChangePlan plan) {
        List<String> fields = new ArrayList<>();
        known.ifPresent(before -> {
            compare("spec", spec(before), spec(wanted), fields);
            fields.replaceAll(SpecSecrets.of(before, wanted)::apply);
        });
        return new ProposedChange(wanted.getMetadata().getName(), known.isEmpty(), fields, plan);
    }

    public boolean hasChanges() {
        return isNew || !fields.isEmpty() || plan.hasChanges();
    }

    private static JsonNode spec(TimeNetwork network) {
        return TimeNetworkCodec.toTree(network).path("spec");
    }

    private static void compare(String path, JsonNode old, JsonNode next, List<String> fields) {
        if (old.equals(next)) {
            return;
        }
        if (old.isObject() && next.isObject()) {
            TreeSet<String> names = new TreeSet<>();
            old.fieldNames().forEachRemaining(names::add);
            next.fieldNames().forEachRemaining(names::add);
            names.forEach(name -> compare(path + "." + name, old.path(name), next.path(name), fields));
        } else if (old.isArray() && next.isArray()) {
            for (int i = 0; i < Math.max(old.size(), next.size()); i++) {
                compare(path + "[" + i + "]", old.path(i), next.path(i), fields);
            }
        } else {
            fields.add("%s: %s -> %s".formatted(path, describe(old), describe(next)));
        }
    }

    private static String describe(JsonNode value) {
        if (value.isMissingNode()) {
            return "none";
        }
        return value.isValueNode() ? value.asText() : value.toString();
    }
}
