package io.timecoin.console.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.console.network.NetworkSnapshot;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.operator.platform.health.ConditionTitles;
import io.timecoin.operator.platform.health.HealthSummary;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Builds the fields that all live pages share: the network's name, health banner, spec and status. */
final class PageHeader {
    private PageHeader() {}

    static ObjectNode of(NetworkSnapshot snapshot) {
        return of(snapshot, RolloutOutlook.of(snapshot));
    }

    static ObjectNode of(NetworkSnapshot snapshot, RolloutOutlook outlook) {
        JsonNode resource = TimeNetworkCodec.toTree(snapshot.network());
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("network", snapshot.name());
        json.put("commandOptions", snapshot.commandOptions());
        addBanner(json.putObject("verdict"), snapshot, outlook);
        snapshot.restarting().forEach(json.putArray("restarting")::add);
        outlook.pending().ifPresent(pending -> addPending(json.putObject("pendingRollout"), pending));
        json.put("overdueSlots", snapshot.overdueSlots());
        snapshot.health()
                .chain()
                .map(ChainStatus::lastBlockTime)
                .map(head -> head.plus(snapshot.network().getSpec().chain().blockInterval().duration()))
                .ifPresent(slot -> json.put("nextSlot", slot.toString()));
        json.set("spec", resource.path("spec"));
        json.set("status", resource.path("status"));
        return json;
    }

    private static void addPending(ObjectNode json, PendingRollout pending) {
        json.put("image", pending.image());
        pending.changes().forEach(json.putArray("changes")::add);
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

    private static void addBanner(ObjectNode json, NetworkSnapshot snapshot, RolloutOutlook outlook) {
        HealthSummary health = outlook.health();
        Diagnosis diagnosis = Diagnosis.of(snapshot.name(), outlook, snapshot.stopped());
        List<Condition> troubles = troubles(outlook);
        json.put("level", released(level(outlook, troubles)))
                .put("sentence", diagnosis.sentence())
                .put("advice", diagnosis.advice())
                .put(
                        "progress",
                        health.rolloutProgress()
                                .filter(_ -> outlook.blockage().isEmpty())
                                .flatMap(GateWords::of)
                                .orElse(""))
                .put("blocked", outlook.blockage().map(Blockage::cause).orElse(""))
                .put("command", command(snapshot, diagnosis));
        addConditions(json.putArray("troubles"), troubles, health);
        addConditions(json.putArray("warnings"), health.warnings(), health);
    }

    /** Returns the unhealthy conditions that say more than the rest of the banner. */
    private static List<Condition> troubles(RolloutOutlook outlook) {
        Optional<ManualPause> pause = ManualPause.of(outlook.health());
        return outlook.health().unhealthy().stream()
                .filter(one -> pause.filter(known -> known.explains(one)).isEmpty())
                .filter(one -> outlook.blockage().filter(known -> known.explains(one)).isEmpty())
                .toList();
    }

    /** A pause on request is no problem, and a blocked rollout is one. */
    private static HealthSummary.Level level(RolloutOutlook outlook, List<Condition> troubles) {
        HealthSummary.Level level = outlook.health().level();
        return switch (level) {
            case CHANGING -> outlook.blockage().isPresent() ? HealthSummary.Level.DEGRADED : level;
            case DEGRADED -> troubles.isEmpty() ? HealthSummary.Level.CHANGING : level;
            case HEALTHY, UNAVAILABLE -> level;
        };
    }

    /** Returns the command that ends what a user has asked for, or an empty string. */
    private static String command(NetworkSnapshot snapshot, Diagnosis diagnosis) {
        if (!snapshot.stopped().isEmpty()) {
            return "timenet start " + String.join(" ", snapshot.stopped()) + snapshot.commandOptions();
        }
        return diagnosis.advice().equals(ManualPause.ADVICE) ? "timenet resume" + snapshot.commandOptions() : "";
    }

    private static void addConditions(ArrayNode list, List<Condition> conditions, HealthSummary health) {
        for (Condition condition : conditions) {
            String message = Objects.requireNonNullElse(condition.getMessage(), "");
            list.addObject()
                    .put("type", condition.getType())
                    .put("title", ConditionTitles.of(condition))
                    .put("status", condition.getStatus())
                    .put("reason", condition.getReason())
                    .put(
                            "message",
                            health.rollout().map(rollout -> GateWords.withTotal(message, rollout)).orElse(message))
                    .put("since", condition.getLastTransitionTime());
        }
    }
}
