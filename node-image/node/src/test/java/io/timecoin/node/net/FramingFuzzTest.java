package io.timecoin.node.net;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.wire.WireLimits;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** The decoder yields the same messages however the input is split into chunks. */
@Tag("fuzz")
@Tag("slow")
class FramingFuzzTest {
    private static final int MAX_PIECE = 6_000;

    /** Four bytes of input can stand for a whole piece, so without a limit few inputs would be tried. */
    private static final int MAX_STREAM = 2 * MAX_PIECE;

    private static final int MAX_EMPTY_RUN = 16;

    @FuzzTest(maxDuration = "30m")
    void messagesDoNotDependOnHowTheirBytesArrive(FuzzedDataProvider data) {
        MessageDecoder decoder = new MessageDecoder(_ -> true);
        EmbeddedChannel channel = new EmbeddedChannel(decoder);
        boolean afterHandshake = data.consumeBoolean();
        if (afterHandshake) {
            decoder.allowLines(WireLimits.LINE_BYTES);
        }
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        List<Bytes> messages = new ArrayList<>();
        while (data.remainingBytes() > 0 && sent.size() < MAX_STREAM) {
            byte[] piece = piece(data);
            sent.writeBytes(piece);
            channel.writeInbound(Unpooled.copiedBuffer(piece));
            for (byte[] one = channel.readInbound(); one != null; one = channel.readInbound()) {
                messages.add(Bytes.of(one));
            }
        }

        List<Bytes> expected = messages(ByteBuffer.wrap(sent.toByteArray()), afterHandshake);
        if (afterHandshake) {
            assertThat(messages).isEqualTo(expected);
        } else {
            assertThat(messages).isEqualTo(expected.stream().limit(messages.size()).toList());
            assertThat(messages).allMatch(line -> line.length() <= WireLimits.HANDSHAKE_LINE_BYTES);
        }
        channel.finishAndReleaseAll();
    }

    /** Returns random bytes, or a run of one byte, which reaches the limits with little fuzzer input. */
    private static byte[] piece(FuzzedDataProvider data) {
        if (data.consumeBoolean()) {
            byte[] run = new byte[data.consumeInt(0, MAX_PIECE)];
            byte repeated = data.consumeByte();
            Arrays.fill(run, repeated);
            // These two would each make thousands of empty messages.
            return repeated == '\n' || repeated == Framing.MARK ? Arrays.copyOf(run, run.length % MAX_EMPTY_RUN) : run;
        }
        return data.consumeBytes(MAX_PIECE);
    }

    /** Splits a complete stream into messages, stopping at the first one that is too long. */
    private static List<Bytes> messages(ByteBuffer stream, boolean afterHandshake) {
        List<Bytes> messages = new ArrayList<>();
        int length = 0;
        while (length >= 0) {
            boolean marked = afterHandshake && stream.hasRemaining() && stream.get(stream.position()) == Framing.MARK;
            length = marked ? markedLength(stream) : lineLength(stream);
            if (length >= 0) {
                byte[] message = new byte[length];
                stream.get(message);
                stream.position(stream.position() + (marked ? 0 : 1));
                messages.add(Bytes.of(message));
            }
        }
        return messages;
    }

    /** Advances past the header. Returns -1 if the message is incomplete or too long. */
    private static int markedLength(ByteBuffer stream) {
        if (stream.remaining() < Framing.HEADER_BYTES) {
            return -1;
        }
        int length = stream.position(stream.position() + 1).getInt();
        return length <= stream.remaining() ? length : -1;
    }

    private static int lineLength(ByteBuffer stream) {
        for (int end = stream.position(); end < stream.limit(); end++) {
            if (stream.get(end) == '\n') {
                return end - stream.position();
            }
        }
        return -1;
    }
}
