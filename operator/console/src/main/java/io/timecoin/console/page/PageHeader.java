package io.timecoin.console.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.console.network.NetworkSnapshot;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.operator.platform.health.HealthSummary;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Builds the fields that all live pages share: the network's name, health banner, spec and status. */
final class PageHeader {
    /** Headings of unhealthy conditions, whose type alone would read as the opposite. Others show their reason. */
    private static final Map<ConditionType, String> TITLES =
            Map.ofEntries(
                    Map.entry(ConditionType.READY, "Not ready"),
                    Map.entry(ConditionType.BLOCKS_ADVANCING, "No new blocks"),
                    Map.entry(ConditionType.PAYMENTS_FINAL, "No final payments"),
                    Map.entry(ConditionType.HANDSHAKES_HEALTHY, "Connection problems"),
                    Map.entry(ConditionType.VERSIONS_MATCH, "Versions not confirmed equal"),
                    Map.entry(ConditionType.ROLLOUT_COMPLETE, "Rollout incomplete"),
                    Map.entry(ConditionType.SCALED, "Scaling incomplete"),
                    Map.entry(ConditionType.SEATED, "No seat"),
                    Map.entry(ConditionType.FAULT_TOLERANT, "No fault tolerance"),
                    Map.entry(ConditionType.DEGRADED, "Degraded"),
                    Map.entry(ConditionType.REWARDS_SPENDABLE, "Rewards are lost"),
                    Map.entry(ConditionType.MONITORED, "Not monitored"),
                    Map.entry(ConditionType.DISK_SPACE_AVAILABLE, "Low disk space"),
                    Map.entry(ConditionType.BACKED_UP, "No current backup"),
                    Map.entry(ConditionType.MASTERNODES_SPREAD, "Single point of failure"));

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
            return "timenet start "
                    + String.join(" ", snapshot.stopped())
                    + snapshot.commandOptions();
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
                    .put("title", title(condition))
                    .put("status", condition.getStatus())
                    .put("reason", condition.getReason())
                    .put("message", condition.getMessage())
                    .put("since", condition.getLastTransitionTime());
        }
    }

    private static String title(Condition condition) {
        if (ConditionReason.CATCHING_UP.matches(condition)) {
            return "Catching up";
        }
        return ConditionType.of(condition)
                .map(TITLES::get)
                .orElse(Objects.requireNonNullElse(condition.getReason(), condition.getType()));
    }
}
