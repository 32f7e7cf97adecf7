package io.timecoin.console.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.console.network.NetworkSnapshot;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.StatusCodec;
import java.util.Optional;

/** Builds the start page, which shows the network's health, masternodes and recent blocks. */
final class OverviewPage {
    private OverviewPage() {}

    static ObjectNode of(NetworkSnapshot snapshot) {
        ObjectNode json = header(snapshot);
        json.put("spare", HealthSummary.faultTolerance(snapshot.status()));
        json.put("approving", approving(snapshot));
        json.set("masternodes", masternodes(snapshot));
        ArrayNode blocks = json.putArray("blocks");
        snapshot.highestNode().flatMap(NetworkSnapshot.Node::status).stream()
                .flatMap(status -> status.chain().recent().stream())
                .map(StatusCodec::toTree)
                .forEach(blocks::add);
        return json;
    }

    /** Builds the fields that all live pages share: the network's name, health, spec and status. */
    static ObjectNode header(NetworkSnapshot snapshot) {
        JsonNode whole = TimeNetworkCodec.toTree(snapshot.network());
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("network", snapshot.name());
        json.set("verdict", HealthSummary.of(snapshot).json());
        json.set("spec", whole.path("spec"));
        json.set("status", whole.path("status"));
        return json;
    }

    /** Counts the masternodes that approve payments. */
    private static long approving(NetworkSnapshot snapshot) {
        return snapshot.nodes().stream()
                .flatMap(node -> node.status().stream())
                .filter(status -> status.payments().approves())
                .count();
    }

    private static ArrayNode masternodes(NetworkSnapshot snapshot) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        for (NetworkSnapshot.Node node : snapshot.nodes()) {
            Optional<NodeStatus> status = node.status();
            list.addObject()
                    .put("name", node.name())
                    .put("answers", node.answers())
                    .put("tier", status.map(NodeStatus::tier).orElse(""))
                    .put("version", status.map(NodeStatus::version).orElse(""))
                    .put("ready", status.filter(one -> one.readiness().ready()).isPresent())
                    .put(
                            "reason",
                            status.map(one -> one.readiness().reason()).orElse(node.silence()))
                    .put("height", node.height())
                    .put("headHash", status.map(one -> one.chain().headHash()).orElse(""))
                    .put("peers", status.map(one -> one.peers().size()).orElse(0));
        }
        return list;
    }
}
