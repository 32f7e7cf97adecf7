package io.timecoin.node.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.timecoin.node.wire.Encoding;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.codec.MessageCodec;
import io.timecoin.node.wire.codec.Parsed;
import org.junit.jupiter.api.Tag;

@Tag("fuzz")
@Tag("slow")
class MessageFuzzTest {
    private static final MessageCodec CODEC = new MessageCodec();

    /** Every accepted message survives a round trip through both JSON and CBOR. */
    @FuzzTest(maxDuration = "30m")
    void anyLineIsAMessageOrIsRefusedWithAReason(byte[] line) {
        switch (CODEC.parse(line)) {
            case Parsed.Ok(Message message) -> {
                for (Encoding encoding : Encoding.values()) {
                    assertThat(CODEC.parse(CODEC.encode(message, encoding))).isEqualTo(new Parsed.Ok(message));
                }
            }
            case Parsed.Refused refused -> assertThat(refused.detail()).isNotBlank();
        }
    }
}
