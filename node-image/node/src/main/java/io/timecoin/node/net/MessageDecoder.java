package io.timecoin.node.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.timecoin.node.wire.WireLimits;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Cuts the stream into messages and passes them on as byte arrays: lines at LF, without it, and after the handshake
 * also messages that say their length ({@link Framing}). A last one that does not end is dropped: a broken connection
 * is no fault of the peer's.
 */
final class MessageDecoder extends ByteToMessageDecoder {
    private enum State {
        /** Only lines of a handshake are expected. */
        HANDSHAKE,
        HELD,
        OPEN,
        /** The peer broke the limit: everything else is thrown away. */
        DISCARDING
    }

    private final BooleanSupplier waits;
    private State state = State.HANDSHAKE;
    private int limit = WireLimits.HANDSHAKE_LINE_BYTES;
    private int scanned;
    private boolean anyLine;

    /** The handshake is over: lines may have so many bytes. What was held comes with the next read. */
    void allowLines(int bytes) {
        if (state == State.HANDSHAKE || state == State.HELD) {
            state = State.OPEN;
            limit = bytes;
        } else if (state == State.OPEN) {
            // Never lowered: a longer line may be on its way.
            limit = Math.max(limit, bytes);
        }
    }

    /** @param waits whether no further line is wanted now; whoever changes its mind has the decoder read on */
    MessageDecoder(BooleanSupplier waits) {
        this.waits = waits;
    }

    /** Bytes that a line may have now. */
    int limit() {
        return limit;
    }

    /** Bytes of a line that has begun and not ended. */
    int unfinishedBytes() {
        return actualReadableBytes();
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        switch (state) {
            case HANDSHAKE, OPEN -> {
                if (!waits.getAsBoolean()) {
                    cut(context, in, out);
                }
            }
            case HELD -> {}
            case DISCARDING -> in.skipBytes(in.readableBytes());
        }
    }

    private void cut(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        boolean marked = in.getByte(in.readerIndex()) == Framing.MARK;
        if (marked && state == State.OPEN) {
            cutMarked(context, in, out);
        } else if (marked && anyLine) {
            refuse(context);
        } else {
            cutLine(context, in, out);
        }
    }

    private void cutMarked(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.readableBytes() < Framing.HEADER_BYTES) {
            return;
        }
        long length = in.getUnsignedInt(in.readerIndex() + 1);
        if (length > limit) {
            refuse(context);
        } else if (in.readableBytes() - Framing.HEADER_BYTES >= length) {
            byte[] message = new byte[(int) length];
            in.skipBytes(Framing.HEADER_BYTES).readBytes(message);
            out.add(message);
        }
    }

    private void cutLine(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        int end = in.indexOf(in.readerIndex() + scanned, in.writerIndex(), (byte) '\n');
        int length = end < 0 ? in.readableBytes() : end - in.readerIndex();
        if (length > limit) {
            refuse(context);
        } else if (end < 0) {
            scanned = length;
        } else {
            byte[] line = new byte[length];
            in.readBytes(line).skipBytes(1);
            scanned = 0;
            anyLine = true;
            out.add(line);
        }
    }

    /** The first line is too long by itself; a later message may follow a handshake that is being judged. */
    private void refuse(ChannelHandlerContext context) {
        boolean mayBeOver = state == State.HANDSHAKE && anyLine;
        state = mayBeOver ? State.HELD : State.DISCARDING;
        context.fireUserEventTriggered(mayBeOver ? Signal.HELD : Signal.TOO_LONG);
    }

    /** What the decoder tells besides messages. */
    enum Signal {
        /** A line exceeds its limit; nothing is read any more. */
        TOO_LONG,
        /** A line exceeds the limit of the handshake, which may be over already: reading waits for a word on that. */
        HELD
    }
}
