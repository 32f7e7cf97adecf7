package io.timecoin.operator.platform;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.sun.net.httpserver.HttpExchange;
import io.timecoin.api.Amounts;
import io.timecoin.api.Calls;
import io.timecoin.api.NodeAccess;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.BincodeException;
import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TransactionRules;
import io.timecoin.node.chain.TransactionVerdict;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.Membership;
import io.timecoin.stub.JsonRpcStub;
import io.timecoin.stub.JsonRpcStub.Refusal;
import io.timecoin.stub.StubServer;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A chain with the real rules behind one node's JSON-RPC. The test decides when blocks are committed. */
public final class ScriptedChain implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();

    private final Genesis genesis;
    private final StubServer server;
    private final Map<OutPoint, Utxo> unspent = new LinkedHashMap<>();
    private final Map<OutPoint, Hash> spent = new LinkedHashMap<>();
    private final Map<Hash, Transaction> pending = new LinkedHashMap<>();
    private final Map<Hash, Long> heights = new LinkedHashMap<>();
    private final Map<Hash, String> encoded = new LinkedHashMap<>();
    private final List<Hash> received = new ArrayList<>();
    private Membership membership;
    private long height;
    private Instant blockTime = Instant.EPOCH;
    private boolean busy;
    private boolean rejecting;
    private boolean summarizes = true;
    private int listed;

    public ScriptedChain(Genesis genesis) throws IOException {
        this.genesis = genesis;
        this.membership = Membership.genesis(genesis.memberSet());
        Utxo.createdBy(genesis.block().transactions().getFirst()).forEach(this::add);
        server = new StubServer(this::answer);
    }

    NodeAccess access() {
        return new NodeAccess(server.uri(), Optional.empty());
    }

    /** The names of the masternodes that decide the next block. */
    public synchronized List<String> masternodes() {
        return membership.set().members().stream().map(member -> member.name()).sorted().toList();
    }

    /** The ids of all submitted transactions, including duplicates. */
    public synchronized List<Hash> received() {
        return List.copyOf(received);
    }

    /** An owner's spendable balance, in units of 10^-8 TIME. */
    synchronized long balance(String address) {
        return unspent.values().stream().filter(utxo -> utxo.address().equals(address)).mapToLong(Utxo::value).sum();
    }

    /** Commits a block with all pending transactions. */
    public synchronized void advance() {
        List<Transaction> all = new ArrayList<>();
        all.add(new Transaction(1, List.of(), List.of(), 0, height));
        all.addAll(pending.values());
        height++;
        pending.forEach((txid, transaction) -> {
            heights.put(txid, height);
            transaction
                    .spends()
                    .forEach(input -> {
                        unspent.remove(input);
                        spent.put(input, txid);
                    });
            Utxo.createdBy(transaction).forEach(this::add);
        });
        pending.clear();
        Block block = new Block(new BlockHeader(1, height, Hash.ZERO, Hash.ZERO, 0, 0), all, List.of());
        membership = membership.after(block, genesis.type(), genesis.admission());
    }

    /** Gives all blocks this time, instead of one that is long past. */
    synchronized void dateBlocks(Instant time) {
        blockTime = time;
    }

    /** Drops the pending transactions, as a restarted node would. */
    synchronized void forget() {
        pending.clear();
    }

    /** Forgets confirmed transactions and spent outputs, as a node that started from a snapshot would. */
    synchronized void prune() {
        heights.clear();
        spent.clear();
    }

    /** Sets whether the node refuses transactions as busy. */
    synchronized void busy(boolean now) {
        busy = now;
    }

    /** Sets whether the node calls every transaction invalid, as a faulty one might. */
    synchronized void rejecting(boolean now) {
        rejecting = now;
    }

    /** Makes the node one of a release without {@code getaddresssummary}. */
    synchronized void withoutSummaries() {
        summarizes = false;
    }

    /** Gives an address coins of one value in units, as rewards would. */
    synchronized void reward(String address, int coins, long value) {
        List<TxOutput> outputs = Collections.nCopies(coins, new TxOutput(value, Bytes.utf8(address)));
        Utxo.createdBy(new Transaction(1, List.of(), outputs, 0, height)).forEach(this::add);
    }

    /** The number of coins that {@code listunspent} has returned so far. */
    synchronized int listed() {
        return listed;
    }

    private void add(Utxo utxo) {
        unspent.put(utxo.outpoint(), utxo);
    }

    /** Handles a JSON-RPC request, whichever server received it. */
    public void answer(HttpExchange exchange) throws IOException {
        JsonRpcStub.serve(exchange, this::call);
    }

    private synchronized JsonNode call(String method, JsonNode parameters) throws Refusal, IOException {
        return switch (method) {
            case "getgenesis" -> JSON.createObjectNode().set("settings", JSON.readTree(genesis.toJson()));
            case "getrules" -> JSON.createObjectNode().put("inForce", RuleSet.NEWEST.number());
            case "listunspent" ->
                    unspent(
                            parameters.path(2).path(0).asText(),
                            parameters.path(3).asInt(Calls.UNSPENT_PAGE),
                            parameters.path(4).asText());
            case "getaddresssummary" -> summary(parameters.path(0).path(0).asText());
            case "getmasternode" -> masternode(PublicKey.fromHex(parameters.path(0).asText()));
            case "sendrawtransaction" -> send(parameters.path(0).asText());
            case "gettransaction" -> transaction(Hash.fromHex(parameters.path(0).asText()));
            case "getutxostate" ->
                    state(new OutPoint(Hash.fromHex(parameters.path(0).asText()), parameters.path(1).asInt()));
            default -> throw new AssertionError("the test knows no method " + method);
        };
    }

    private JsonNode summary(String address) throws Refusal {
        if (!summarizes) {
            throw new Refusal("{\"code\": -32601, \"message\": \"Method not found\"}");
        }
        ObjectNode json = JSON.createObjectNode().put("height", height);
        json.putArray("held");
        ObjectNode totals = json.putArray("addresses").addObject().put("address", address);
        for (String total : List.of("confirmed", "spendable", "collateral", "locked")) {
            totals.putObject(total).put("amount", 0).put("coins", 0);
        }
        totals.withObjectProperty("spendable")
                .put("amount", Amounts.decimal(spendable(address).mapToLong(Utxo::value).sum()))
                .put("coins", spendable(address).count());
        return json;
    }

    private Stream<Utxo> spendable(String address) {
        return unspent.values().stream().filter(utxo -> utxo.address().equals(address) && !isPromised(utxo.outpoint()));
    }

    private JsonNode unspent(String address, int limit, String after) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        spendable(address)
                .dropWhile(utxo -> !after.isEmpty() && !utxo.outpoint().toString().equals(after))
                .skip(after.isEmpty() ? 0 : 1)
                .limit(limit)
                .forEach(utxo ->
                        list.addObject()
                                .put("address", address)
                                .put("amount", Amounts.decimal(utxo.value()))
                                .put("spendable", true)
                                .put("txid", utxo.outpoint().txid().toHex())
                                .put("vout", utxo.outpoint().vout()));
        listed += list.size();
        return list;
    }

    private JsonNode masternode(PublicKey key) throws Refusal {
        Stream<Member> joining =
                pending.values().stream()
                        .flatMap(one -> Collateral.lockedBy(one, genesis.type()).stream())
                        .map(Collateral::member);
        Member member =
                Stream.concat(membership.registered().members().stream(), joining)
                        .filter(one -> one.publicKey().equals(key))
                        .findFirst()
                        .orElseThrow(() -> Refusal.of("NOT_FOUND", "no masternode has this key"));
        return JSON.createObjectNode()
                .put("public_key", key.toHex())
                .put("tier", member.tier().wireName())
                .put("reward_address", member.rewardAddress())
                .put("name", member.name());
    }

    private boolean isPromised(OutPoint outpoint) {
        return pending.values().stream().anyMatch(one -> one.spends().contains(outpoint));
    }

    private JsonNode send(String hex) throws Refusal {
        if (busy) {
            throw Refusal.of("BUSY", "try again after a block");
        }
        if (rejecting) {
            throw Refusal.of("INVALID", "UNKNOWN_RECEIVER");
        }
        Transaction transaction = decode(hex);
        Hash txid = transaction.txid();
        received.add(txid);
        encoded.put(txid, hex);
        if (!pending.containsKey(txid)) {
            TransactionVerdict verdict =
                    new TransactionRules(
                                    genesis.type(), genesis.hash(), genesis.admission(), new Ed25519(), RuleSet.NEWEST)
                            .check(transaction, input -> Optional.ofNullable(unspent.get(input)));
            if (verdict instanceof TransactionVerdict.Invalid invalid) {
                throw Refusal.of("INVALID", invalid.sentence());
            }
            if (transaction.spends().stream().anyMatch(this::isPromised)) {
                throw new AssertionError("a coin was spent by two transactions");
            }
            pending.put(txid, transaction);
        }
        return TextNode.valueOf(txid.toHex());
    }

    private static Transaction decode(String hex) {
        try {
            return Bincode.decodeTransaction(Bytes.fromHex(hex));
        } catch (BincodeException e) {
            throw new AssertionError("no transaction was sent", e);
        }
    }

    private JsonNode transaction(Hash txid) throws Refusal {
        ObjectNode json = JSON.createObjectNode().put("txid", txid.toHex()).put("hex", encoded.get(txid));
        if (pending.containsKey(txid)) {
            return json.put("state", "pending").put("confirmations", 0);
        }
        if (heights.containsKey(txid)) {
            return json.put("state", "confirmed")
                    .put("blocktime", blockTime.getEpochSecond())
                    .put("confirmations", height - heights.getOrDefault(txid, 0L) + 1);
        }
        throw Refusal.of("NOT_FOUND", "No information available about transaction");
    }

    private JsonNode state(OutPoint outpoint) throws Refusal {
        ObjectNode json = JSON.createObjectNode();
        Hash spender = spent.get(outpoint);
        if (spender != null) {
            return json.put("state", "Confirmed").put("spender", spender.toHex());
        }
        if (unspent.containsKey(outpoint)) {
            return json.put("state", isPromised(outpoint) ? "SpentPending" : "Unspent");
        }
        throw Refusal.of("NOT_FOUND", "there is no such output");
    }

    @Override
    public void close() {
        server.close();
    }
}
