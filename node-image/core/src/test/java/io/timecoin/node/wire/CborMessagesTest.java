package io.timecoin.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.wire.BlockMessage.GetBlocks;
import io.timecoin.node.wire.TransactionMessage.TransactionBroadcast;
import io.timecoin.node.wire.codec.MessageCodec;
import io.timecoin.node.wire.codec.Parsed;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests valid and malformed CBOR messages. */
class CborMessagesTest {
    private static final String TAG = "d9d9f7";

    private final MessageCodec codec = new MessageCodec();

    @Test
    void aPaymentIsLittleLongerThanItsBinaryForm() {
        Transaction payment = payment(Bytes.fromHex("07".repeat(96)));

        byte[] cbor = codec.encode(new TransactionBroadcast(payment), Encoding.CBOR);

        assertThat(cbor).hasSizeLessThan((int) Bincode.size(payment) + 48);
    }

    @Test
    void numbersOf64BitsKeepTheirFullRange() {
        Message message = new GetBlocks(-1, Long.MIN_VALUE);

        assertThat(codec.parse(codec.encode(message, Encoding.CBOR))).isEqualTo(new Parsed.Ok(message));
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource({
        "GetBlocks, 82, NOT_JSON, a list that ends early",
        "GetBlocks, ff, NOT_JSON, an end without a beginning",
        "GetBlocks, 8101, BAD_FIELD, too few fields",
        "GetBlocks, 820120, BAD_FIELD, a negative height",
        "GetBlocks, 8201f93c00, BAD_FIELD, a fraction",
        "GetBlocks, 82014105, BAD_FIELD, bytes for a number",
        "GetBlocks, 8201f7, BAD_FIELD, undefined",
        "GetBlocks, 82010200, NOT_JSON, more than one message",
        "GetMoney, 00, UNKNOWN_MESSAGE, an unknown name",
        "TransactionVoteRequest, 4107, BAD_FIELD, too few bytes",
        "TransactionVoteRequest, 5820, NOT_JSON, bytes that never come",
        "TransactionVoteRequest, 5a7fffffff, NOT_JSON, two gigabytes that never come"
    })
    void whatIsNoMessageIsRefused(String name, String content, LineFault fault, String what) {
        Parsed parsed = codec.parse(message(name, content));

        assertThat(((Parsed.Refused) parsed).fault()).isEqualTo(fault);
    }

    @Test
    void theTagAloneIsNoMessage() {
        Parsed parsed = codec.parse(Bytes.fromHex(TAG).toArray());

        assertThat(((Parsed.Refused) parsed).fault()).isEqualTo(LineFault.EMPTY);
    }

    @Test
    void aScriptAboveTheLimitIsRefused() {
        Transaction payment = payment(Bytes.of(new byte[WireLimits.SCRIPT_BYTES + 1]));

        Parsed parsed = codec.parse(codec.encode(new TransactionBroadcast(payment), Encoding.CBOR));

        assertThat(((Parsed.Refused) parsed).fault()).isEqualTo(LineFault.TOO_LONG);
    }

    @Test
    void nestingHasTheSameLimitAsInLines() {
        String deep = "a1617a" + "81".repeat(WireLimits.NESTING + 1);

        Parsed parsed = codec.parse(message("Ping", deep));

        assertThat(((Parsed.Refused) parsed).fault()).isEqualTo(LineFault.TOO_LONG);
    }

    /** A CBOR map from the message name to its content. */
    private static byte[] message(String name, String content) {
        String length = "%02x".formatted(0x60 + name.length());
        return Bytes.fromHex(TAG + "a1" + length + Bytes.utf8(name).toHex() + content).toArray();
    }

    private static Transaction payment(Bytes scriptSig) {
        return new Transaction(
                1,
                List.of(new TxInput(new OutPoint(Hash.ZERO, 0), scriptSig, 0xffff_ffff)),
                List.of(new TxOutput(100_000_000, Bytes.utf8("TIME0".repeat(8)))),
                0,
                1_764_547_200);
    }
}
