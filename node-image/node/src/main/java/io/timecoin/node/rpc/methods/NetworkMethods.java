package io.timecoin.node.rpc.methods;

import static io.timecoin.node.rpc.jsonrpc.Method.Access.CLIENT;
import static io.timecoin.node.rpc.jsonrpc.Method.Weight.LIGHT;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.timecoin.api.Amounts;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Fees;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.rpc.http.Json;
import io.timecoin.node.rpc.jsonrpc.CallException;
import io.timecoin.node.rpc.jsonrpc.Method;
import io.timecoin.node.rpc.jsonrpc.Parameters;
import io.timecoin.node.status.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Implements the methods for network information, peers and address validation (api.md). */
record NetworkMethods(NodeQuery node) {
    /** The Bitcoin service flags that the reference node advertises; clients expect the field. */
    private static final String SERVICES = "0000000000000409";

    private static final Pattern RELEASE = Pattern.compile("([0-9]{1,4})\\.([0-9]{1,4})\\.([0-9]{1,4})");

    List<Method> methods() {
        return List.of(
                new Method("getnetworkinfo", CLIENT, LIGHT, List.of(), _ -> info()),
                new Method("getjoinline", CLIENT, LIGHT, List.of(), _ -> joinLine()),
                new Method("getpeerinfo", CLIENT, LIGHT, List.of(), _ -> peers()),
                new Method("validateaddress", CLIENT, LIGHT, List.of("address"), this::validateAddress));
    }

    private JsonNode joinLine() throws InterruptedException {
        return TextNode.valueOf(node.status().join().orElse(""));
    }

    private JsonNode info() throws InterruptedException {
        NodeStatus status = node.status();
        ObjectNode info =
                Json.object()
                        .put("connections", status.peers().size())
                        .put("incrementalfee", Amounts.decimal(Fees.MINIMUM));
        info.putArray("localaddresses");
        info.put("localrelay", true).put("localservices", SERVICES).put("networkactive", true);
        info.putArray("networks")
                .addObject()
                .put("limited", false)
                .put("name", status.network().toLowerCase(Locale.ROOT))
                .put("proxy", "")
                .put("proxy_randomize_credentials", false)
                .put("reachable", true);
        return info.put("protocolversion", status.protocolVersion())
                .put("relayfee", Amounts.decimal(Fees.MINIMUM))
                .put("subversion", agent(status.version()))
                .put("timeoffset", Duration.ofMillis(status.clockOffsetMillis()).toSeconds())
                .put("version", number(status.version()))
                .put("warnings", "");
    }

    /** Checks the checksum and the network, unlike the reference node (protocol.md, Keys). */
    private JsonNode validateAddress(Parameters parameters) throws CallException, InterruptedException {
        String text = parameters.text("address");
        boolean valid = isAddress(text, node.status().network());
        return Json.object()
                .put("address", text)
                .put("ismine", false)
                .put("isscript", false)
                .put("isvalid", valid)
                .put("iswatchonly", false)
                .put("iswitness", false)
                .put("scriptPubKey", valid ? Bytes.utf8(text).toHex() : "");
    }

    private static boolean isAddress(String text, String network) {
        try {
            return Address.parse(text).network().wireName().equalsIgnoreCase(network);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Returns one entry per connection; the reference node lists known masternodes instead. */
    private JsonNode peers() throws InterruptedException {
        NodeStatus status = node.status();
        List<Member> members = node.registered().members();
        ArrayNode peers = Json.array();
        status.peers().forEach(peer -> peers.add(peer(status, peer, member(members, peer))));
        return peers;
    }

    private static Optional<Member> member(List<Member> members, NodeStatus.Peer peer) {
        return members.stream().filter(member -> member.nodeId().toHex().equals(peer.nodeId())).findFirst();
    }

    static ObjectNode peer(NodeStatus status, NodeStatus.Peer peer, Optional<Member> member) {
        Instant now = status.startedAt().plus(status.uptime());
        return Json.object()
                .put("active", peer.missedPongs() == 0)
                .put("addr", peer.address())
                .put("conntime", now.minus(peer.connectedFor()).getEpochSecond())
                .put("inbound", peer.direction() == NodeStatus.Direction.INBOUND)
                .put("is_masternode", member.isPresent())
                .put("lastseen", now.getEpochSecond())
                .put("services", SERVICES)
                // A reference node announces no version. Bitcoin Core lists such a peer with an empty text.
                .put("subver", peer.version().isEmpty() ? "" : agent(peer.version()))
                .put("tier", member.map(m -> m.tier().wireName()).orElse(null))
                .put("timeoffset", 0)
                .put("version", number(peer.version()));
    }

    private static String agent(String version) {
        return "/time-node:" + version + "/";
    }

    /** Encodes a version as a Bitcoin-style number: 1.2.3 is 1020300. Returns 0 for any other format. */
    private static long number(String version) {
        Matcher parts = RELEASE.matcher(version);
        return parts.lookingAt()
                ? Long.parseLong(parts.group(1)) * 1_000_000
                        + Long.parseLong(parts.group(2)) * 10_000
                        + Long.parseLong(parts.group(3)) * 100
                : 0;
    }
}
