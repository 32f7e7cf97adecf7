package io.timecoin.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.node.certificate.commit.CommitCertificate;
import io.timecoin.node.certificate.commit.CommitSignature;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.status.NodeStatus;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** The result types of {@link Calls} that are not protocol types. Amounts are units of 10^-8 TIME. */
public final class Results {
    private Results() {}

    /** A block with the ids of its transactions. */
    public record BlockSummary(long height, Hash hash, Instant time, List<Hash> txids) {
        public BlockSummary {
            txids = List.copyOf(txids);
        }

        static BlockSummary of(JsonNode json) {
            return new BlockSummary(
                    number(json.path("height")),
                    Results.hash(json.path("hash")),
                    Instant.ofEpochSecond(number(json.path("time"))),
                    list(json.path("tx"), Results::hash));
        }
    }

    /** The block hashes and transaction IDs that begin with some digits; at most five of each. */
    public record HashMatches(List<Hash> blocks, List<Hash> transactions) {
        public HashMatches {
            blocks = List.copyOf(blocks);
            transactions = List.copyOf(transactions);
        }

        static HashMatches of(JsonNode json) {
            return new HashMatches(
                    list(json.path("blocks"), Results::hash), list(json.path("transactions"), Results::hash));
        }
    }

    /**
     * An unspent output.
     *
     * @param spendable whether a transaction may spend it now
     */
    public record Unspent(OutPoint outpoint, long units, Address owner, boolean spendable) {
        static Unspent of(JsonNode json) {
            return new Unspent(
                    new OutPoint(hash(json.path("txid")), (int) number(json.path("vout"))),
                    Results.units(json.path("amount")),
                    Address.parse(json.path("address").asText()),
                    json.path("spendable").booleanValue());
        }
    }

    /** A transaction in the history of an address; the amounts are empty if the node has pruned its block. */
    public record HistoryEntry(Hash txid, long height, OptionalLong received, OptionalLong spent) {
        static HistoryEntry of(JsonNode json) {
            return new HistoryEntry(
                    hash(json.path("txid")),
                    number(json.path("height")),
                    known(json.path("received")),
                    known(json.path("spent")));
        }

        private static OptionalLong known(JsonNode amount) {
            return amount.isNumber() ? OptionalLong.of(units(amount)) : OptionalLong.empty();
        }
    }

    /**
     * A transaction in the mempool or in a block.
     *
     * @param confirmations the number of blocks since and including its own; 0 while it is in the mempool
     * @param time the block time, or the transaction's own timestamp while it is in the mempool
     */
    public record KnownTransaction(Transaction transaction, State state, long confirmations, Instant time) {
        /** The status of a transaction: awaiting approval, final, or in a block. */
        public enum State {
            PENDING,
            FINAL,
            CONFIRMED
        }

        static KnownTransaction of(JsonNode json) {
            return new KnownTransaction(
                    Bincode.decodeTransaction(Bytes.fromHex(json.path("hex").asText())),
                    State.valueOf(json.path("state").asText().toUpperCase(Locale.ROOT)),
                    json.path("confirmations").longValue(),
                    Instant.ofEpochSecond(json.path(json.has("blocktime") ? "blocktime" : "timestamp").longValue()));
        }
    }

    /**
     * The spending status of an output.
     *
     * @param unspent whether no transaction spends or locks it
     * @param finalSpender the transaction that spends it, once that transaction is final
     */
    public record OutputState(boolean unspent, Optional<Hash> finalSpender) {
        static OutputState of(JsonNode json) {
            String state = json.path("state").asText();
            boolean isFinal = state.equals("SpentFinalized") || state.equals("Confirmed");
            return new OutputState(
                    state.equals("Unspent"), isFinal ? Optional.of(hash(json.path("spender"))) : Optional.empty());
        }
    }

    /**
     * The evidence that a transaction is final.
     *
     * @param certificate the encoded finality certificate; the caller verifies it
     */
    public record FinalityProof(List<PublicKey> voters, Bytes certificate) {
        public FinalityProof {
            voters = List.copyOf(voters);
        }

        static FinalityProof of(JsonNode json) {
            return new FinalityProof(
                    json.path("approvals").valueStream().map(Results::voter).toList(),
                    Bytes.fromHex(json.path("certificate").asText()));
        }
    }

    static CommitCertificate commitCertificate(JsonNode json) {
        return new CommitCertificate(
                number(json.path("height")),
                (int) number(json.path("round")),
                hash(json.path("block")),
                hash(json.path("utxo")),
                list(
                        json.path("signatures"),
                        signed ->
                                new CommitSignature(
                                        voter(signed), Signature.fromHex(signed.path("signature").asText()))));
    }

    static NodeStatus.Rules rules(JsonNode json) {
        return new NodeStatus.Rules(
                (int) number(json.path("inForce")),
                json.path("known").intValue(),
                json.path("waitingFor").valueStream().map(JsonNode::asText).toList());
    }

    private static PublicKey voter(JsonNode signed) {
        return PublicKey.fromHex(signed.path("voter").asText());
    }

    static Hash hash(JsonNode hex) {
        return Hash.fromHex(hex.asText());
    }

    static long number(JsonNode json) {
        require(json.isIntegralNumber(), "an integer", json);
        return json.longValue();
    }

    static long units(JsonNode json) {
        require(json.isNumber(), "an amount", json);
        return Amounts.units(json.decimalValue());
    }

    static <T> List<T> list(JsonNode json, Function<JsonNode, T> element) {
        require(json.isArray(), "a list", json);
        return json.valueStream().map(element).toList();
    }

    private static void require(boolean holds, String expected, JsonNode found) {
        if (!holds) {
            throw new IllegalArgumentException(
                    "expected %s, found %s".formatted(expected, found.getNodeType().name().toLowerCase(Locale.ROOT)));
        }
    }
}
