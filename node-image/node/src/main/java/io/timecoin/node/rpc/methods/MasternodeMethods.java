package io.timecoin.node.rpc.methods;

import static io.timecoin.node.rpc.jsonrpc.Method.Access.CLIENT;
import static io.timecoin.node.rpc.jsonrpc.Method.Weight.LIGHT;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.api.Amounts;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.heartbeat.HeartbeatView;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MemberSet;
import io.timecoin.node.rpc.http.Json;
import io.timecoin.node.rpc.jsonrpc.CallException;
import io.timecoin.node.rpc.jsonrpc.ErrorCode;
import io.timecoin.node.rpc.jsonrpc.Method;
import io.timecoin.node.rpc.jsonrpc.Parameters;
import io.timecoin.node.status.NodeStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Implements the methods for masternodes, heartbeats and evidence (api.md). */
record MasternodeMethods(NodeQuery node) {
    private static final double PERCENT = 100;

    List<Method> methods() {
        return List.of(
                new Method("masternodelist", CLIENT, LIGHT, List.of(), _ -> list()),
                new Method("getmasternode", CLIENT, LIGHT, List.of("public_key"), this::registered),
                new Method("getregistration", CLIENT, LIGHT, List.of("public_key"), this::newest),
                new Method("masternodestatus", CLIENT, LIGHT, List.of(), _ -> own()),
                new Method("getattestationstats", CLIENT, LIGHT, List.of(), _ -> attestations()),
                new Method("getevidence", CLIENT, LIGHT, List.of(), _ -> evidence()),
                new Method("getconsensusinfo", CLIENT, LIGHT, List.of(), _ -> consensus()));
    }

    /** Also finds a masternode whose registration is queued or still in the mempool. */
    private JsonNode registered(Parameters parameters) throws CallException, InterruptedException {
        Member found =
                MasternodeSelector.of(parameters).find(candidates()).orElseThrow(MasternodeMethods::notRegistered);
        ObjectNode answer = LedgerJson.masternode(found);
        return node.registered().find(found.publicKey()).isPresent()
                ? answer.put("state", "member").put("seat", seat(node.status(), found))
                : answer.put("state", "joining");
    }

    /** Returns the members, and then the masternodes that are joining. */
    private List<Member> candidates() throws InterruptedException {
        // Read in the order that a registration advances, so that it cannot be missed.
        Stream<Bytes> inMempool =
                node.finality(finality -> finality.contents().pending()).stream()
                        .flatMap(one -> one.transaction().outputs().stream())
                        .map(TxOutput::scriptPubkey);
        Stream<Bytes> inBlocks =
                node.collateral().stream()
                        .flatMap(deposit -> node.ledger().find(deposit).stream())
                        .map(Utxo::scriptPubkey);
        Stream<Member> joining =
                Stream.concat(inBlocks, inMempool)
                        .flatMap(script -> LedgerView.registered(script, node.genesis().type()).stream());
        return Stream.concat(node.registered().members().stream(), joining).toList();
    }

    private static CallException notRegistered() {
        return new CallException(ErrorCode.NOT_FOUND, "no masternode is registered with this key, node ID or name");
    }

    /** A key need not be a member's or that of a queued registration: the answer says what is known of it. */
    private JsonNode newest(Parameters parameters) throws CallException, InterruptedException {
        MasternodeSelector wanted = MasternodeSelector.of(parameters);
        PublicKey key =
                wanted.find(candidates())
                        .map(Member::publicKey)
                        .or(wanted::asKey)
                        .orElseThrow(MasternodeMethods::notRegistered);
        FinalRegistration newest = FinalRegistration.of(key, node.registry(), node.genesis().type());
        ObjectNode answer = Json.object();
        answer.set("masternode", newest.member().map(LedgerJson::masternode).orElse(null));
        return answer.put("collateral", newest.deposit().map(OutPoint::toString).orElse(null))
                .put("awaits_block", newest.awaitsBlock());
    }

    private static String seat(NodeStatus status, Member member) {
        return status.seats()
                .voter(member.nodeId().toHex())
                .map(voter -> voter.departing() ? "departing" : "voter")
                .orElse("standby");
    }

    private JsonNode evidence() throws InterruptedException {
        ArrayNode list = Json.array();
        node.evidence().forEach(one -> list.add(EvidenceJson.of(one)));
        return list;
    }

    private JsonNode consensus() throws InterruptedException {
        NodeStatus.Consensus consensus = node.status().consensus();
        return Json.object()
                .put("masternodes", consensus.totalMasternodes())
                .put("quorum", consensus.quorum())
                .put("type", "BFT");
    }

    private JsonNode attestations() throws InterruptedException {
        List<HeartbeatView> all = node.heartbeats();
        ArrayNode list = Json.array();
        all.forEach(view -> list.add(attestations(view)));
        long seen = all.stream().mapToLong(HeartbeatView::seen).sum();
        long verified = all.stream().mapToLong(HeartbeatView::verified).sum();
        ObjectNode answer =
                Json.object()
                        .put("pending_heartbeats", seen - verified)
                        .put("total_heartbeats", seen)
                        .put("total_verified_count", verified)
                        .put("unique_masternodes", all.stream().filter(view -> view.seen() > 0).count())
                        .put("verification_rate", seen == 0 ? 0.0 : PERCENT * (double) verified / seen)
                        .put("verified_heartbeats", verified);
        answer.set("masternodes", list);
        return answer;
    }

    private static ObjectNode attestations(HeartbeatView view) {
        return Json.object()
                .put("address", view.member().name())
                .put("latest_sequence", view.sequence().orElse(null))
                .put("meets_tier", view.meetsTier())
                .put("uptime", view.uptime())
                .put("verified_heartbeats", view.verified())
                .put("witnesses", view.witnesses());
    }

    private JsonNode list() throws InterruptedException {
        MemberSet first = node.genesis().memberSet();
        Map<Member, Long> locked = lockedCollateral();
        ArrayNode list = Json.array();
        for (Listed masternode : listed()) {
            Member member = masternode.member();
            list.add(
                    entry(masternode, registeredAt(first, member))
                            .put("locked_collateral", Amounts.decimal(locked.getOrDefault(member, 0L))));
        }
        ObjectNode answer = Json.object();
        answer.set("masternodes", list);
        return answer.put("total", list.size());
    }

    /** Returns what the registration outputs hold. A masternode of the genesis has none, whatever its tier. */
    private Map<Member, Long> lockedCollateral() throws InterruptedException {
        Map<Member, Long> locked = new HashMap<>();
        for (Utxo deposit : node.ledger().findAll(List.copyOf(node.collateral()))) {
            LedgerView.registered(deposit.scriptPubkey(), node.genesis().type())
                    .ifPresent(member -> locked.merge(member, deposit.value(), Long::sum));
        }
        return locked;
    }

    /**
     * A registered masternode as this node sees it.
     *
     * @param heartbeats the attested heartbeats, which only voters have
     */
    private record Listed(
            Member member,
            String seat,
            boolean active,
            Optional<Instant> lastHeard,
            Optional<HeartbeatView> heartbeats) {
        Optional<Long> uptimeSeconds() {
            return heartbeats.map(view -> view.totalUptime().toSeconds());
        }
    }

    /** Lists the voters, then the standbys. */
    private List<Listed> listed() throws InterruptedException {
        NodeStatus status = node.status();
        Map<String, Member> registered =
                node.registered().members().stream()
                        .collect(Collectors.toMap(member -> member.nodeId().toHex(), member -> member));
        Stream<Listed> standbys =
                status.seats().standbys().stream()
                        .flatMap(standby ->
                                Stream.ofNullable(registered.get(standby.nodeId()))
                                        .map(member ->
                                                new Listed(
                                                        member,
                                                        "standby",
                                                        standby.atHead(),
                                                        standby.lastHeartbeat(),
                                                        Optional.empty())));
        return Stream.concat(node.heartbeats().stream().map(view -> voter(status, view)), standbys).toList();
    }

    private static Listed voter(NodeStatus status, HeartbeatView heartbeats) {
        Member member = heartbeats.member();
        String nodeId = member.nodeId().toHex();
        Optional<NodeStatus.MemberActivity> activity =
                status.consensus().members().stream().filter(seen -> seen.nodeId().equals(nodeId)).findFirst();
        return new Listed(
                member,
                seat(status, member),
                activity.filter(NodeStatus.MemberActivity::active).isPresent(),
                activity.flatMap(NodeStatus.MemberActivity::lastHeartbeat),
                Optional.of(heartbeats));
    }

    /** Returns the genesis time for genesis members; the registration time of others is not stored. */
    private Optional<Long> registeredAt(MemberSet first, Member member) {
        return Optional.of(node.genesis().genesisTime()).filter(_ -> first.contains(member.publicKey()));
    }

    private JsonNode own() throws InterruptedException {
        String nodeId = node.status().nodeId();
        return listed().stream()
                .filter(masternode -> masternode.member().nodeId().toHex().equals(nodeId))
                .findFirst()
                .map(MasternodeMethods::own)
                .orElseGet(() ->
                        Json.object()
                                .put("status", "Not a masternode")
                                .put("message", "this node's key is no masternode of the chain"));
    }

    private static ObjectNode own(Listed masternode) {
        Member member = masternode.member();
        return Json.object()
                .put("address", member.name())
                .put("is_active", masternode.active())
                .put("node_id", member.nodeId().toHex())
                .put("public_key", member.publicKey().toHex())
                .put("reward_address", member.rewardAddress())
                .put("seat", masternode.seat())
                .put("status", masternode.active() ? "active" : "inactive")
                .put("tier", member.tier().wireName())
                .put("total_uptime", masternode.uptimeSeconds().orElse(null));
    }

    /** Uptime covers what this node has observed since it started; unknown values are null. */
    private static ObjectNode entry(Listed masternode, Optional<Long> registered) {
        Member member = masternode.member();
        return Json.object()
                .put("address", member.name())
                .put("collateral", member.tier().collateralTime())
                .put("is_active", masternode.active())
                .put("last_heartbeat", masternode.lastHeard().map(Instant::getEpochSecond).orElse(null))
                .put("registered_at", registered.orElse(null))
                .put("seat", masternode.seat())
                .put("tier", member.tier().wireName())
                .put("total_uptime", masternode.uptimeSeconds().orElse(null))
                .put(
                        "uptime_start",
                        masternode
                                .heartbeats()
                                .flatMap(HeartbeatView::aliveSince)
                                .map(Instant::getEpochSecond)
                                .orElse(null))
                .put("wallet_address", member.rewardAddress());
    }
}
