package io.timecoin.node.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.timecoin.node.peers.api.Direction;
import org.junit.jupiter.api.Test;

class TlsHandlerTest {
    @Test
    void theStartOfARecordDoesNotKeepTheBufferOfAWholeRead() throws Exception {
        TlsHandler handler = LinkEncryption.create().newHandler(Direction.INBOUND);
        EmbeddedChannel channel = new EmbeddedChannel(handler);
        byte[] headerOfHandshakeRecord = {22, 3, 3, 1, 0};

        channel.writeInbound(Unpooled.buffer(64 * 1024).writeBytes(headerOfHandshakeRecord));

        assertThat(handler.bufferBytes()).isEqualTo(headerOfHandshakeRecord.length);
        channel.pipeline().remove(handler);
        channel.finishAndReleaseAll();
    }
}
