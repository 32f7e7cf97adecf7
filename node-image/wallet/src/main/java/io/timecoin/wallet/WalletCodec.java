package io.timecoin.wallet;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts a wallet to and from the JSON that is stored encrypted in its file. */
final class WalletCodec {
    private static final JsonMapper JSON = new JsonMapper();

    private WalletCodec() {}

    static byte[] write(Wallet wallet) {
        ObjectNode root =
                JSON.createObjectNode()
                        .put("network", wallet.network().wireName())
                        .put("chainId", wallet.chainId().toHex())
                        .put("entropy", wallet.mnemonic().entropy().toHex())
                        .put("derived", wallet.derived());
        var imported = root.putArray("imported");
        wallet.imported().forEach(seed -> imported.add(seed.toHex()));
        var pending = root.putArray("pending");
        for (PendingSpend spend : wallet.pending()) {
            pending.addObject()
                    .put("transaction", Bincode.encode(spend.transaction()).toHex())
                    .put("signedAt", spend.signedAt());
        }
        var labels = root.putObject("labels");
        wallet.book().labels().forEach((address, label) -> labels.put(address.toString(), label));
        var watched = root.putArray("watched");
        wallet.book().watched().forEach(address -> watched.add(address.toString()));
        ArrayNode orders = root.putArray("orders");
        wallet.orders().forEach(order -> write(order, orders.addObject()));
        try {
            return JSON.writeValueAsBytes(root);
        } catch (JacksonException e) {
            throw new IllegalStateException("a tree can always be written", e);
        }
    }

    /** @throws IllegalArgumentException if the JSON is not a valid wallet */
    static Wallet read(byte[] json) {
        JsonNode root;
        try {
            root = JSON.readTree(json);
        } catch (IOException e) {
            throw new IllegalArgumentException("not JSON", e);
        }
        return new Wallet(
                NetworkType.ofWireName(root.path("network").asText())
                        .orElseThrow(() -> new IllegalArgumentException("unknown network")),
                Hash.fromHex(root.path("chainId").asText()),
                new Mnemonic(Bytes.fromHex(root.path("entropy").asText())),
                root.path("derived").asInt(),
                texts(root.path("imported")).stream().map(Bytes::fromHex).toList(),
                root.path("pending").valueStream().map(WalletCodec::spend).toList(),
                book(root),
                root.path("orders").valueStream().map(WalletCodec::order).toList());
    }

    private static void write(Order order, ObjectNode json) {
        order.id().ifPresent(id -> json.put("id", id));
        json.put("sweep", order.sweep());
        write(order.recipients(), json.putArray("to"));
        ArrayNode parts = json.putArray("parts");
        for (Order.Part part : order.parts()) {
            write(
                    part.paid(),
                    parts.addObject()
                            .put("txid", part.txid().toHex())
                            .put("fee", part.fee())
                            .putArray("to"));
        }
    }

    private static void write(List<Recipient> recipients, ArrayNode json) {
        recipients.forEach(one -> json.addArray().add(one.address().toString()).add(one.amount()));
    }

    private static Order order(JsonNode json) {
        return new Order(
                Optional.ofNullable(json.path("id").textValue()),
                recipients(json),
                json.path("sweep").asBoolean(),
                json.path("parts")
                        .valueStream()
                        .map(part ->
                                new Order.Part(
                                        Hash.fromHex(part.path("txid").asText()),
                                        recipients(part),
                                        part.path("fee").asLong()))
                        .toList());
    }

    private static List<Recipient> recipients(JsonNode json) {
        return json.path("to")
                .valueStream()
                .map(one ->
                        new Recipient(Address.parse(one.path(0).asText()), one.path(1).asLong()))
                .toList();
    }

    /** Reads the address book, which files of release 1.0.0 lack. */
    private static AddressBook book(JsonNode root) {
        Map<Address, String> labels = new LinkedHashMap<>();
        root.path("labels")
                .properties()
                .forEach(label ->
                        labels.put(Address.parse(label.getKey()), label.getValue().asText()));
        return new AddressBook(
                labels, texts(root.path("watched")).stream().map(Address::parse).toList());
    }

    private static PendingSpend spend(JsonNode node) {
        return new PendingSpend(
                Bincode.decodeTransaction(Bytes.fromHex(node.path("transaction").asText())),
                node.path("signedAt").asLong());
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }
}
