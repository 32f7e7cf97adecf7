package io.timecoin.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.SpendProof;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TransactionRules;
import io.timecoin.node.chain.TransactionVerdict;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Signer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The node agrees with the vectors that the manual publishes for other languages. */
class PaymentVectorsTest {
    private static final Ed25519 KEYS = new Ed25519();

    static Stream<JsonNode> addresses() throws IOException {
        return list("addresses");
    }

    static Stream<JsonNode> payments() throws IOException {
        return list("payments");
    }

    static Stream<JsonNode> fees() throws IOException {
        return list("fees");
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource
    void addresses(JsonNode vector) {
        PublicKey key = signer(vector).publicKey();

        assertThat(key.toHex()).isEqualTo(text(vector, "publicKey"));
        assertThat(Address.of(key, NetworkType.TESTNET)).hasToString(text(vector, "testnet"));
        assertThat(Address.of(key, NetworkType.MAINNET)).hasToString(text(vector, "mainnet"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource
    void payments(JsonNode vector) {
        Hash chain = Hash.fromHex(text(vector, "chainId"));
        Stream<OutPoint> coins =
                vector.required("coins")
                        .valueStream()
                        .map(coin -> new OutPoint(Hash.fromHex(text(coin, "txid")), coin.required("vout").asInt()));
        Transaction unsigned = unsigned(coins, vector, vector.required("timestamp").asLong());

        Transaction signed = SpendProof.sign(chain, unsigned, signer(vector));

        assertThat(Bincode.encode(unsigned).toHex()).isEqualTo(text(vector, "unsigned"));
        assertThat(SpendProof.signedBytes(chain, unsigned).toHex()).isEqualTo(text(vector, "digest"));
        assertThat(Bincode.encode(signed).toHex()).isEqualTo(text(vector, "signed"));
        assertThat(signed.txid().toHex()).isEqualTo(text(vector, "txid"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource
    void fees(JsonNode vector) throws IOException {
        TxOutput coin = output(vector.required("input"));

        assertThat(verdict(vector, coin))
                .isInstanceOfSatisfying(
                        TransactionVerdict.Valid.class,
                        valid -> assertThat(valid.fee()).isEqualTo(vector.required("fee").asLong()));
        assertThat(verdict(vector, new TxOutput(coin.value() - 1, coin.scriptPubkey())))
                .isInstanceOf(TransactionVerdict.Invalid.class);
    }

    private static TransactionVerdict verdict(JsonNode vector, TxOutput coin) throws IOException {
        OutPoint outpoint = new OutPoint(Hash.ZERO, 0);
        Signer owner = signer(addresses().findFirst().orElseThrow());
        return new TransactionRules(NetworkType.TESTNET, Hash.ZERO, KEYS)
                .under(RuleSet.of(vector.required("ruleSet").asInt()).orElseThrow())
                .check(
                        SpendProof.sign(Hash.ZERO, unsigned(Stream.of(outpoint), vector, 0), owner),
                        _ -> Optional.of(Utxo.of(outpoint, coin)));
    }

    private static Transaction unsigned(Stream<OutPoint> coins, JsonNode vector, long timestamp) {
        List<TxInput> inputs = coins.map(coin -> new TxInput(coin, Bytes.EMPTY, 0)).toList();
        List<TxOutput> outputs = vector.required("outputs").valueStream().map(PaymentVectorsTest::output).toList();
        return new Transaction(TransactionRules.VERSION, inputs, outputs, 0, timestamp);
    }

    private static TxOutput output(JsonNode json) {
        return new TxOutput(json.required("units").asLong(), Bytes.utf8(text(json, "address")));
    }

    private static Signer signer(JsonNode vector) {
        return KEYS.signer(Bytes.fromHex(text(vector, "seed")));
    }

    private static String text(JsonNode json, String field) {
        return json.required(field).asText();
    }

    private static Stream<JsonNode> list(String name) throws IOException {
        return new JsonMapper()
                .readTree(Path.of("../../docs/reference/payment-vectors.json").toFile())
                .required(name)
                .valueStream();
    }
}
