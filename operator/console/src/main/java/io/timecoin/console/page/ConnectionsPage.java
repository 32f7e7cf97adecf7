package io.timecoin.console.page;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.console.network.NetworkSnapshot;
import io.timecoin.node.status.NodeStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the connections page, which shows the link between each pair of masternodes. */
final class ConnectionsPage {
    /** Seconds to which a connection's start is rounded. Nodes report its age, so the computed start jitters. */
    private static final long PRECISION = 10;

    private final NetworkSnapshot snapshot;
    private final List<String> restarting;
    private final Map<String, String> ids = new HashMap<>();

    private ConnectionsPage(NetworkSnapshot snapshot) {
        this.snapshot = snapshot;
        this.restarting = snapshot.restarting();
        snapshot.names().forEach((id, name) -> ids.put(name, id));
        snapshot.nodes().forEach(node -> node.status().ifPresent(status -> ids.put(node.name(), status.nodeId())));
    }

    static ObjectNode of(NetworkSnapshot snapshot) {
        return new ConnectionsPage(snapshot).json();
    }

    private ObjectNode json() {
        ObjectNode json = PageHeader.of(snapshot);
        ArrayNode names = json.putArray("masternodes");
        ArrayNode pairs = json.putArray("pairs");
        List<NetworkSnapshot.Node> nodes = snapshot.nodes();
        for (int i = 0; i < nodes.size(); i++) {
            names.add(nodes.get(i).name());
            for (int j = 0; j < i; j++) {
                pairs.add(pair(nodes.get(j), nodes.get(i)));
            }
        }
        return json;
    }

    private ObjectNode pair(NetworkSnapshot.Node one, NetworkSnapshot.Node other) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("one", one.name()).put("other", other.name());
        Optional<NodeStatus.Peer> there = peer(one, other);
        Optional<NodeStatus.Peer> back = peer(other, one);
        boolean agreed = (there.isPresent() || !one.answers()) && (back.isPresent() || !other.answers());
        Optional<NodeStatus.Peer> reported = there.or(() -> back);
        if (reported.isEmpty() || !agreed) {
            return json.put("connected", false)
                    .put("restarting", restarting.contains(one.name()) || restarting.contains(other.name()))
                    .put("why", explainMissing(one, other, there.isPresent()));
        }
        NodeStatus.Peer link = reported.get();
        boolean outbound = link.direction() == NodeStatus.Direction.OUTBOUND;
        json.put("connected", true)
                .put("dialledBy", outbound == there.isPresent() ? one.name() : other.name())
                .put("since", since(link))
                .put("encrypted", link.encrypted());
        link.rttMillis().ifPresent(rtt -> json.put("rttMillis", Math.round(rtt * 100) / 100.0));
        return json;
    }

    private Optional<NodeStatus.Peer> peer(NetworkSnapshot.Node asked, NetworkSnapshot.Node wanted) {
        String id = ids.getOrDefault(wanted.name(), "unknown");
        return asked.status().stream()
                .flatMap(status -> status.peers().stream())
                .filter(peer -> peer.nodeId().equals(id))
                .findFirst();
    }

    private String since(NodeStatus.Peer link) {
        Instant exact = snapshot.at().minus(link.connectedFor());
        return Instant.ofEpochSecond(exact.getEpochSecond() / PRECISION * PRECISION).toString();
    }

    private String explainMissing(NetworkSnapshot.Node one, NetworkSnapshot.Node other, boolean oneReports) {
        if (!one.answers() || !other.answers()) {
            NetworkSnapshot.Node silent = one.answers() ? other : one;
            return snapshot.switchedOff(silent)
                    .map(state -> silent.name() + " is " + state)
                    .orElse("%s does not answer: %s".formatted(silent.name(), silent.silence()));
        }
        if (oneReports || peer(other, one).isPresent()) {
            return "%s reports a connection but %s does not: it is being established or has just closed"
                    .formatted(oneReports ? one.name() : other.name(), oneReports ? other.name() : one.name());
        }
        String dialer =
                ids.getOrDefault(one.name(), "").compareTo(ids.getOrDefault(other.name(), "")) < 0
                        ? one.name()
                        : other.name();
        return "both are running; %s dials, so check its log for the connection error".formatted(dialer);
    }
}
