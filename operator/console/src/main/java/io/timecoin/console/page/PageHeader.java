package io.timecoin.console.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.console.network.NetworkSnapshot;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.operator.platform.health.ConditionTitles;
import io.timecoin.operator.platform.health.HealthSummary;
import java.util.List;
import java.util.Optional;

/** Builds the fields that all live pages share: the network's name, health banner, spec and status. */
final class PageHeader {
    /** Headings of unhealthy conditions, whose type alone would read as the opposite. Others show their reason. */
    private PageHeader() {}

    static ObjectNode of(NetworkSnapshot snapshot) {
        JsonNode resource = TimeNetworkCodec.toTree(snapshot.network());
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("network", snapshot.name());
        json.put("commandOptions", snapshot.commandOptions());
        addBanner(json.putObject("verdict"), snapshot);
        snapshot.health().restarting().forEach(json.putArray("restarting")::add);
        json.set("spec", resource.path("spec"));
        json.set("status", resource.path("status"));
        return json;
    }

    /** The values of the released JSON API. */
    private static String released(HealthSummary.Level level) {
        return switch (level) {
            case HEALTHY -> "well";
            case CHANGING -> "changing";
            case DEGRADED -> "odd";
            case UNAVAILABLE -> "ill";
        };
    }

    private static void addBanner(ObjectNode json, NetworkSnapshot snapshot) {
        HealthSummary health = snapshot.health();
        Diagnosis diagnosis = Diagnosis.of(snapshot.name(), health, snapshot.stopped());
        Optional<ManualPause> pause = ManualPause.of(health);
        List<Condition> troubles =
                health.unhealthy().stream()
                        .filter(one -> pause.filter(known -> known.explains(one)).isEmpty())
                        .toList();
        boolean isOnlyPaused = health.level() == HealthSummary.Level.DEGRADED && troubles.isEmpty();

        json.put("level", released(isOnlyPaused ? HealthSummary.Level.CHANGING : health.level()))
                .put("sentence", diagnosis.sentence())
                .put("advice", diagnosis.advice())
                .put("progress", health.rolloutProgress().flatMap(GateWords::of).orElse(""));
        json.put("command", command(snapshot, diagnosis));
        addConditions(json.putArray("troubles"), troubles);
        addConditions(json.putArray("warnings"), health.warnings());
    }

    /** Returns the command that ends what a user has asked for, or an empty string. */
    private static String command(NetworkSnapshot snapshot, Diagnosis diagnosis) {
        if (!snapshot.stopped().isEmpty()) {
            return "timenet start " + String.join(" ", snapshot.stopped()) + snapshot.commandOptions();
        }
        return ManualPause.of(snapshot.health())
                .filter(pause -> pause.diagnosis().equals(diagnosis))
                .map(_ -> "timenet resume" + snapshot.commandOptions())
                .orElse("");
    }

    private static void addConditions(ArrayNode list, List<Condition> conditions) {
        for (Condition condition : conditions) {
            list.addObject()
                    .put("type", condition.getType())
                    .put("title", ConditionTitles.of(condition))
                    .put("status", condition.getStatus())
                    .put("reason", condition.getReason())
                    .put("message", condition.getMessage())
                    .put("since", condition.getLastTransitionTime());
        }
    }
}
