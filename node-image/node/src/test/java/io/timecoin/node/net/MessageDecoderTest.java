package io.timecoin.node.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.timecoin.node.wire.WireLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The memory that the decoder holds for a peer. */
class MessageDecoderTest {
    private static final int LIMIT = WireLimits.UNTRUSTED_LINE_BYTES;
    private static final String HALF = "x".repeat(LIMIT / 2);

    private boolean mayRead = true;
    private final List<Object> signals = new ArrayList<>();
    private final MessageDecoder decoder = new MessageDecoder(_ -> mayRead);
    private final EmbeddedChannel channel =
            new EmbeddedChannel(
                    decoder,
                    new ChannelInboundHandlerAdapter() {
                        @Override
                        public void userEventTriggered(ChannelHandlerContext context, Object event) {
                            signals.add(event);
                        }
                    });

    MessageDecoderTest() {
        decoder.allowLines(LIMIT);
    }

    @AfterEach
    void release() {
        channel.finishAndReleaseAll();
    }

    @Test
    void oneFurtherByteDoesNotKeepTheMemoryOfALongLine() {
        receive(HALF);
        assertThat(decoder.bufferBytes()).isGreaterThanOrEqualTo(HALF.length());

        receive("\nx");

        assertThat(decoder.bufferBytes()).isEqualTo(1);
    }

    @Test
    void aConnectionThatIsClosingHoldsNothing() {
        receive(HALF);

        decoder.discardAll();
        assertThat(decoder.bufferBytes()).isZero();
        receive(HALF);

        assertThat(decoder.bufferBytes()).isZero();
    }

    @Test
    void theLinesBehindAnEvictedOneAreKept() {
        mayRead = false;
        receive(HALF + "\nvote\n");

        assertThat(evict()).hasValue(HALF.length());
        mayRead = true;
        receive("");

        assertThat(channel.inboundMessages()).containsExactly((Object) "vote".getBytes(UTF_8));
    }

    @Test
    void aShortLineIsNotEvicted() {
        mayRead = false;
        receive("vote\n" + HALF);

        assertThat(evict()).isEmpty();
    }

    @Test
    void anEvictedLineIsSkippedAtTheRateOfItsAccountAndOnlyUpToTheLimit() {
        receive(HALF);
        assertThat(evict()).hasValue(LIMIT);
        mayRead = false;
        receive(HALF);
        assertThat(decoder.unfinishedBytes()).isEqualTo(HALF.length());
        mayRead = true;
        receive("");
        assertThat(signals).isEmpty();

        receive("x");

        assertThat(signals).containsExactly(MessageDecoder.Signal.TOO_LONG);
    }

    private OptionalInt evict() {
        return decoder.evict(channel.pipeline().context(decoder));
    }

    private void receive(String text) {
        channel.writeInbound(Unpooled.buffer().writeBytes(text.getBytes(UTF_8)));
    }
}
