package io.timecoin.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.Vectors;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.wire.codec.MessageCodec;
import io.timecoin.node.wire.codec.Parsed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Every message keeps its released encoding. In CBOR a record gains field names when it gets an extension field;
 * released nodes read both forms.
 */
class ReleasedMessagesTest {
    /** One message per line, as JSON and as CBOR in hex, in release order. */
    private static final Path RELEASED = Path.of("src/test/resources/released/messages.txt");

    private final MessageCodec codec = new MessageCodec();

    @Test
    void everyReleasedMessageIsReadAndWrittenAsItWas() throws IOException {
        if (Boolean.getBoolean("released.update")) {
            List<String> earlier = Files.readAllLines(RELEASED);
            Stream<Message> all = Stream.concat(earlier.stream().map(line -> parse(json(line))), samples());
            Files.write(RELEASED, Stream.concat(earlier.stream(), all.map(this::line)).distinct().toList());
        }
        List<String> lines = Files.readAllLines(RELEASED);
        Map<String, String> newest =
                lines.stream().collect(Collectors.toMap(ReleasedMessagesTest::json, line -> line, (_, later) -> later));

        assertThat(lines)
                .hasSizeGreaterThan(60)
                .allSatisfy(released -> {
                    String[] encodings = released.split("\t", 2);
                    Parsed json = codec.parse(encodings[0].getBytes(StandardCharsets.UTF_8));
                    Parsed cbor = codec.parse(Bytes.fromHex(encodings[1]).toArray());

                    assertThat(json).isInstanceOf(Parsed.Ok.class).isEqualTo(cbor);
                    Message message = ((Parsed.Ok) json).message();
                    String written = hasFieldsSince(message) ? newest.get(encodings[0]) : released;
                    assertThat(line(message)).startsWith(written);
                });
    }

    private static String json(String line) {
        return line.substring(0, line.indexOf('\t'));
    }

    private Message parse(String json) {
        return ((Parsed.Ok) codec.parse(json.getBytes(StandardCharsets.UTF_8))).message();
    }

    /** These gained a field after their first release, so they are written as the newest release wrote them. */
    private static boolean hasFieldsSince(Message message) {
        return message instanceof ExtensionMessage.ChainStatus
                || message instanceof FinalityMessage.LockReports
                || message instanceof MasternodeMessage.HeartbeatBroadcast;
    }

    private String line(Message message) {
        return new String(codec.encode(message), StandardCharsets.UTF_8)
                + "\t"
                + Bytes.of(codec.encode(message, Encoding.CBOR)).toHex();
    }

    private Stream<Message> samples() {
        Stream<Message> protocol =
                Vectors.list("messages.json", "messages").map(one -> one.required("line").textValue()).map(this::parse);
        return Stream.concat(protocol, ExtensionLinesTest.ourMessages());
    }
}
