package io.timecoin.node.rpc.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.stream.ChunkedStream;
import io.netty.handler.stream.ChunkedWriteHandler;

/**
 * Writes a large buffer in slices, as fast as the client reads. Written whole, it would be copied into direct memory,
 * which peer connections need.
 */
final class PacedWrites extends ChunkedWriteHandler {
    /** Its name in the pipeline. Later handlers see decrypted bytes. */
    static final String NAME = "paced";

    /** The size of one TLS record. */
    static final int SLICE_BYTES = 16 * 1_024;

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) throws Exception {
        Object paced =
                message instanceof ByteBuf buffer && buffer.readableBytes() > SLICE_BYTES
                        ? new ChunkedStream(new ByteBufInputStream(buffer, true), SLICE_BYTES)
                        : message;
        super.write(context, paced, promise);
    }
}
