package io.timecoin.node.rpc;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.api.JoinLine;
import io.timecoin.node.core.NodeStatus;
import io.timecoin.node.peers.Direction;
import io.timecoin.node.rpc.http.Json;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/** {@code GET /status} field by field, in the order of api.md, Status: readers of every version depend on it. */
final class StatusJson {
    private StatusJson() {}

    static ObjectNode of(NodeStatus status) {
        ObjectNode json =
                Json.object()
                        .put("version", status.version())
                        .put("commit", status.commit())
                        .put("network", status.network())
                        .put("protocolVersion", status.protocolVersion())
                        .put("nodeId", status.nodeId())
                        .put("name", status.name())
                        .put("tier", status.tier())
                        .put("startedAt", status.startedAt().toString())
                        .put("uptimeSeconds", status.uptimeSeconds())
                        .put("synced", status.synced())
                        .put("clockOffsetMillis", status.clockOffsetMillis());
        json.putObject("readiness")
                .put("ready", status.readiness().ready())
                .put("reason", status.readiness().reason());
        json.putObject("payments")
                .put("approves", status.payments().approves())
                .put("reason", status.payments().reason());
        json.set("sync", sync(status.sync()));
        json.set("chain", chain(status.chain()));
        json.set("consensus", consensus(status.consensus()));
        json.set("handshakes", handshakes(status.handshakes()));
        json.put("connectionsLost", status.connectionsLost());
        var peers = json.putArray("peers");
        status.peers().forEach(peer -> peers.add(peer(peer)));
        var waiting = json.putArray("waitingToStop");
        status.waitingToStop().forEach(one -> waiting.add(waitingToStop(one)));
        json.set("rules", rules(status.rules()));
        json.put("join", joinLine(status).orElse(null));
        return json;
    }

    /** The line by which others join the network; nothing while no address of a node is known. */
    static Optional<String> joinLine(NodeStatus status) {
        NodeStatus.Entrance entrance = status.entrance();
        return entrance.addresses().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new JoinLine(
                                        status.network().toLowerCase(Locale.ROOT),
                                        status.chain().genesisHash(),
                                        entrance.height(),
                                        entrance.hash(),
                                        entrance.addresses())
                                .toString());
    }

    static ObjectNode rules(NodeStatus.Rules rules) {
        ObjectNode json = Json.object().put("inForce", rules.inForce()).put("known", rules.known());
        rules.waitingFor().forEach(json.putArray("waitingFor")::add);
        return json;
    }

    private static ObjectNode sync(NodeStatus.Sync sync) {
        ObjectNode json =
                Json.object()
                        .put("state", state(sync.state()))
                        .put("target", sync.target())
                        .put("blocksPerSecond", sync.blocksPerSecond());
        sync.secondsLeft()
                .ifPresentOrElse(
                        seconds -> json.put("secondsLeft", seconds),
                        () -> json.putNull("secondsLeft"));
        return json.put("backfillLeft", sync.backfillLeft());
    }

    private static String state(NodeStatus.SyncState state) {
        return switch (state) {
            case ASKING -> "Asking";
            case FETCHING -> "Fetching";
            case IDLE -> "Idle";
        };
    }

    private static ObjectNode chain(NodeStatus.Chain chain) {
        ObjectNode json =
                Json.object()
                        .put("genesisHash", chain.genesisHash())
                        .put("height", chain.height())
                        .put("headHash", chain.headHash())
                        .put("headTime", chain.headTime().toString())
                        .put("missedSlots", chain.missedSlots());
        var recent = json.putArray("recent");
        chain.recent()
                .forEach(block ->
                        recent.addObject()
                                .put("height", block.height())
                                .put("hash", block.hash())
                                .put("utxo", block.utxo()));
        return json;
    }

    private static ObjectNode consensus(NodeStatus.Consensus consensus) {
        ObjectNode json =
                Json.object()
                        .put("activeMasternodes", consensus.activeMasternodes())
                        .put("totalMasternodes", consensus.totalMasternodes())
                        .put("quorum", consensus.quorum())
                        .put("height", consensus.height())
                        .put("round", consensus.round())
                        .put("step", consensus.step())
                        .put("leader", consensus.leader());
        var members = json.putArray("members");
        consensus.members().forEach(member -> members.add(member(member)));
        var tiers = json.putArray("tiers");
        consensus.tiers().forEach(tier -> tiers.add(tier(tier)));
        return json;
    }

    private static ObjectNode member(NodeStatus.MemberActivity member) {
        return Json.object()
                .put("nodeId", member.nodeId())
                .put("name", member.name())
                .put("active", member.active())
                .put("lastSignedHeight", member.lastSignedHeight())
                .put("lastHeartbeat", member.lastHeartbeat().map(Instant::toString).orElse(null))
                .put("lastApproval", member.lastApproval().map(Instant::toString).orElse(null));
    }

    private static ObjectNode tier(NodeStatus.TierActivity tier) {
        return Json.object()
                .put("tier", tier.tier())
                .put("masternodes", tier.masternodes())
                .put("active", tier.active())
                .put("uptime", tier.uptime())
                .put("witnesses", tier.witnesses())
                .put("belowUptime", tier.belowUptime());
    }

    private static ObjectNode handshakes(NodeStatus.Handshakes handshakes) {
        return Json.object()
                .put("begun", handshakes.begun())
                .put("completed", handshakes.completed())
                .put("failed", handshakes.failed())
                .put("refused", handshakes.refused())
                .put("duplicates", handshakes.duplicates());
    }

    private static ObjectNode peer(NodeStatus.Peer peer) {
        return Json.object()
                .put("nodeId", peer.nodeId())
                .put("name", peer.name())
                .put("address", peer.address())
                .put("direction", direction(peer.direction()))
                .put("encrypted", peer.encrypted())
                .put("connectedSeconds", peer.connectedSeconds())
                .put("height", peer.height())
                .put("version", peer.version())
                .put("rttMillis", peer.rttMillis().orElse(null))
                .put("pongs", peer.pongs())
                .put("missedPongs", peer.missedPongs());
    }

    private static ObjectNode waitingToStop(NodeStatus.WaitingToStop waiting) {
        return Json.object()
                .put("nodeId", waiting.nodeId())
                .put("name", waiting.name())
                .put("since", waiting.since().toString())
                .put("lacking", waiting.lacking());
    }

    private static String direction(Direction direction) {
        return switch (direction) {
            case INBOUND -> "Inbound";
            case OUTBOUND -> "Outbound";
        };
    }
}
