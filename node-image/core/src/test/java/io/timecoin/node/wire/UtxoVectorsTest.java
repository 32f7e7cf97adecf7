package io.timecoin.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.node.Vectors;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoStateHash;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.wire.codec.MessageCodec;
import io.timecoin.node.wire.codec.Parsed;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares outputs, their states and the UTXO set hash with those of the reference node. */
class UtxoVectorsTest {
    @ParameterizedTest
    @MethodSource("sets")
    void theHashOfASetIsThatOfTheReference(JsonNode set) {
        UtxoStateHash hash = new UtxoStateHash();
        utxos(set).map(UtxoVectorsTest::utxo).sorted(Comparator.comparing(Utxo::outpoint)).forEach(hash::add);

        assertThat(hash.end().toHex()).isEqualTo(set.required("state_hash_hex").textValue());
    }

    @ParameterizedTest
    @MethodSource("storedOutputs")
    void anOutputIsStoredAsTheReferenceStoresIt(JsonNode vector) {
        Utxo utxo = utxo(vector);
        Bytes value = Bincode.encode(utxo);
        Bytes key = Bincode.encode(utxo.outpoint());

        assertThat(key.toHex()).isEqualTo(vector.required("storage_key_hex").textValue());
        assertThat(value.toHex()).isEqualTo(vector.required("storage_value_hex").textValue());
        assertThat(Bincode.decodeUtxo(value)).isEqualTo(utxo);
        assertThat(Bincode.decodeOutPoint(key)).isEqualTo(utxo.outpoint());
    }

    @ParameterizedTest
    @MethodSource("states")
    void aStateIsReadAndWrittenAsTheReferenceWritesIt(JsonNode state) {
        MessageCodec codec = new MessageCodec();
        String line =
                "{\"UTXOStateUpdate\":{\"outpoint\":{\"txid\":["
                        + "0,".repeat(Hash.LENGTH - 1)
                        + "0],\"vout\":0},\"state\":"
                        + state.textValue()
                        + "}}";

        Parsed parsed = codec.parse(line.getBytes(StandardCharsets.UTF_8));

        assertThat(parsed).isInstanceOf(Parsed.Ok.class);
        assertThat(codec.encode(((Parsed.Ok) parsed).message())).asString(StandardCharsets.UTF_8).isEqualTo(line);
    }

    private static Utxo utxo(JsonNode vector) {
        return new Utxo(
                new OutPoint(Hash.fromHex(vector.required("txid_hex").textValue()), vector.required("vout").intValue()),
                vector.required("value").bigIntegerValue().longValue(),
                Bytes.fromHex(vector.required("script_pubkey_hex").textValue()),
                vector.required("address").textValue());
    }

    private static Stream<JsonNode> sets() {
        return Vectors.list("utxo_state_hash.json", "sets");
    }

    private static Stream<JsonNode> utxos(JsonNode set) {
        return set.required("utxos").valueStream();
    }

    private static Stream<JsonNode> storedOutputs() {
        return sets().flatMap(UtxoVectorsTest::utxos);
    }

    private static Stream<JsonNode> states() {
        return Vectors.list("utxo_state_hash.json", "utxo_states_json");
    }
}
