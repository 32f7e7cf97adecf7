package io.timecoin.node.net;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import javax.net.ssl.SSLEngine;

/** Encrypts a connection, and tells the memory that an incomplete record takes, so that it can be charged. */
final class TlsHandler extends SslHandler {
    TlsHandler(SSLEngine engine) {
        super(engine);
    }

    int bufferBytes() {
        return internalBuffer().capacity();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) throws Exception {
        ReadBuffers.shrink(internalBuffer());
        super.channelReadComplete(context);
    }
}
