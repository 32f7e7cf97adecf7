package io.timecoin.node.net;

import io.netty.buffer.ByteBuf;

/** Keeps the buffers of decoders in proportion to their content. */
final class ReadBuffers {
    /** A buffer may exceed twice its content by this much before it is replaced by a smaller one. */
    private static final int SLACK_BYTES = 4 * 1024;

    private ReadBuffers() {}

    /** A decoder's buffer keeps its size for as long as one byte is left in it, which a peer can arrange for good. */
    static void shrink(ByteBuf buffer) {
        if (buffer.capacity() > 2L * buffer.readableBytes() + SLACK_BYTES) {
            buffer.discardReadBytes().capacity(buffer.readableBytes());
        }
    }
}
