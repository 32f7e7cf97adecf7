package io.timecoin.console.page;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.console.network.NetworkChange;
import io.timecoin.console.network.NetworkSnapshot;
import io.timecoin.console.network.Offer;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.GateStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.platform.health.HealthSummary;
import io.timecoin.operator.platform.health.RolloutProgress;
import io.timecoin.operator.rollout.forecast.WaveList;
import io.timecoin.operator.rollout.gates.FirstBlock;
import io.timecoin.operator.rollout.gates.GateName;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Builds the rollout page, which shows the waves of a rollout, and the part of each masternode in it. */
final class RolloutPage {
    /** The number of events shown: roughly the last ten rollouts of a small network. */
    private static final int EVENTS = 100;

    private RolloutPage() {}

    static ObjectNode of(NetworkSnapshot snapshot) {
        RolloutOutlook outlook = RolloutOutlook.of(snapshot);
        HealthSummary health = outlook.health();
        ObjectNode json = PageHeader.of(snapshot, outlook);
        json.put("goesOn", health.activeRollout().isPresent());
        json.put("paused", ManualPause.of(health).isPresent());
        json.put("held", health.heldRollout().isPresent());
        health.rolloutProgress()
                .ifPresent(progress ->
                        json.put("stage", stage(progress))
                                .put("returnsToEarlierImage", progress.returnsToEarlierImage())
                                .put("waveIsRecent", progress.isWaveRecent())
                                .put("awaitsFirstBlock", FirstBlock.isAwaited(progress.rollout())));
        addOffers(json.putObject("offers"), snapshot.network());
        json.put(
                "statusIsCurrent",
                Objects.equals(snapshot.network().getMetadata().getGeneration(), health.status().observedGeneration()));
        ArrayNode masternodes = json.putArray("masternodes");
        ArrayNode gates = json.putArray("gates");
        health.rollout()
                .ifPresent(rollout -> {
                    json.put("totalWaves", rollout.waves());
                    snapshot.nodes().forEach(node -> masternodes.add(masternode(node, snapshot, rollout)));
                    addGates(gates, rollout, snapshot.restarting());
                });
        addWaves(json, outlook.waves());
        List<String> events = snapshot.events().reversed().stream().limit(EVENTS).toList();
        events.forEach(json.putArray("events")::add);
        events.stream()
                .filter(line -> EventLine.parse(line).filter(EventLine::isWarning).isPresent())
                .forEach(json.putArray("warningEvents")::add);
        return json;
    }

    private static void addWaves(ObjectNode json, WaveList list) {
        json.put("wavesArePending", list.isPending());
        ArrayNode waves = json.putArray("waves");
        for (WaveList.Entry wave : list.waves()) {
            ObjectNode entry = waves.addObject().put("wave", wave.number()).put("state", state(wave));
            wave.masternodes().forEach(entry.putArray("masternodes")::add);
        }
    }

    private static String state(WaveList.Entry wave) {
        return switch (wave.state()) {
            case PASSED -> "passed";
            case CURRENT -> "current";
            case TO_COME -> "to come";
        };
    }

    /** Adds what each button would do, or why it is disabled. */
    private static void addOffers(ObjectNode json, TimeNetwork network) {
        for (NetworkChange change : NetworkChange.values()) {
            json.set(change.text(), offer(change, network));
        }
    }

    static ObjectNode offer(NetworkChange change, TimeNetwork network) {
        Offer offer = Offer.of(change, network);
        return JsonNodeFactory.instance
                .objectNode()
                .put("possible", offer.isPossible())
                .put("text", offer.text())
                .put("id", offer.id());
    }

    private static ObjectNode masternode(NetworkSnapshot.Node node, NetworkSnapshot snapshot, RolloutStatus rollout) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("name", node.name())
                .put("version", node.status().map(NodeStatus::version).orElse(""))
                .put("commit", node.status().map(NodeStatus::commit).orElse(""))
                .put("height", node.height())
                .put("state", released(snapshot.health().progress(node.name(), rollout)))
                .put("answers", node.answers())
                .put("off", snapshot.switchedOff(node).orElse(""));
        if (rollout.failedMasternodes().contains(node.name())) {
            json.put("failure", rollout.failure());
        }
        if (rollout.awaitedMasternodes().contains(node.name())) {
            json.put(
                    "waitingFor",
                    GateWords.awaitedGate(rollout)
                            .map(gate -> gate.name() + ": " + GateWords.message(gate, snapshot.restarting()))
                            .orElse(Objects.requireNonNullElse(rollout.waitingFor(), "")));
        }
        return json;
    }

    private static String stage(RolloutProgress progress) {
        return switch (progress.stage()) {
            case PREFLIGHT -> "preflight";
            case UPGRADING -> "upgrading";
            case HELD -> "held";
            case ABORTING -> "aborting";
            case ROLLING_BACK -> "rolling back";
        };
    }

    /** The values of the released JSON API. */
    private static String released(HealthSummary.Progress progress) {
        return switch (progress) {
            case PENDING -> "to come";
            case ROLLING, HELD -> "in work";
            case DONE -> "done";
            case UNCHANGED -> "as before";
        };
    }

    private static void addGates(ArrayNode list, RolloutStatus rollout, List<String> restarting) {
        for (GateName gate : GateName.values()) {
            Optional<GateStatus> result =
                    rollout.gates().stream().filter(one -> one.name().equals(gate.text())).findFirst();
            String waitsFor = result.map(one -> GateWords.message(one, restarting)).orElse("");
            list.addObject()
                    .put("name", gate.text())
                    .put("holds", result.map(GateStatus::passed).orElse(rollout.step() == RolloutStep.COMPLETE))
                    .put("waitsFor", waitsFor);
        }
    }
}
