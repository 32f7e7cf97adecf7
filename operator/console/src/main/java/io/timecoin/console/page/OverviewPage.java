package io.timecoin.console.page;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.console.network.NetworkSnapshot;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.SeatsStatus;
import io.timecoin.crds.v1alpha1.status.StandbyStatus;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.StatusCodec;
import io.timecoin.operator.platform.health.HealthSummary;
import io.timecoin.operator.rollout.status.ConditionStatus;
import io.timecoin.operator.rollout.status.ConditionType;
import java.util.Optional;

/** Builds the start page, which shows the network's health, masternodes and recent blocks. */
final class OverviewPage {
    private OverviewPage() {}

    static ObjectNode of(NetworkSnapshot snapshot) {
        ObjectNode json = PageHeader.of(snapshot);
        json.put("spare", snapshot.health().faultTolerance());
        json.put("lacking", Math.max(0, -snapshot.health().beyondQuorum()));
        json.put(
                "paymentsStopped",
                snapshot.health()
                        .unhealthy(ConditionType.PAYMENTS_FINAL)
                        .filter(ConditionStatus.FALSE::matches)
                        .isPresent());
        json.put("approving", approving(snapshot));
        json.set("masternodes", masternodes(snapshot));
        ObjectNode standbys = json.putObject("standbysWaitFor");
        snapshot.health().chain().ifPresent(chain -> addStandbys(standbys, chain));
        ArrayNode blocks = json.putArray("blocks");
        snapshot.highestNode().flatMap(NetworkSnapshot.Node::status).stream()
                .flatMap(status -> status.chain().recent().stream())
                .map(StatusCodec::toTree)
                .forEach(blocks::add);
        return json;
    }

    private static void addStandbys(ObjectNode json, ChainStatus chain) {
        SeatsStatus seats = chain.seats();
        if (seats != null) {
            for (StandbyStatus standby : seats.waiting()) {
                json.put(standby.nodeId(), HealthSummary.waitsFor(standby, seats, chain.quorum()));
            }
        }
    }

    /** Counts the masternodes that approve payments. */
    private static long approving(NetworkSnapshot snapshot) {
        return snapshot.nodes().stream()
                .flatMap(node -> node.status().stream())
                .filter(status -> status.payments().approves())
                // The approvals of a masternode without peers, such as one on another network, reach nobody.
                .filter(status -> !status.peers().isEmpty() || snapshot.nodes().size() == 1)
                .count();
    }

    private static ArrayNode masternodes(NetworkSnapshot snapshot) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        for (NetworkSnapshot.Node node : snapshot.nodes()) {
            Optional<NodeStatus> status = node.status();
            list.addObject()
                    .put("name", node.name())
                    .put("answers", node.answers())
                    .put("off", snapshot.switchedOff(node).orElse(""))
                    .put("tier", status.map(NodeStatus::tier).orElse(""))
                    .put("version", status.map(NodeStatus::version).orElse(""))
                    .put("commit", status.map(NodeStatus::commit).orElse(""))
                    .put("ready", status.filter(NodeStatus::counts).isPresent())
                    .put("reason", status.map(one -> one.readiness().reason()).orElse(node.silence()))
                    .put("height", node.height())
                    .put("headHash", status.map(one -> one.chain().headHash()).orElse(""))
                    .put("peers", status.map(one -> one.peers().size()).orElse(0));
        }
        return list;
    }
}
