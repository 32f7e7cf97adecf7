package io.timecoin.node.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.timecoin.node.wire.WireLimits;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntPredicate;

/**
 * Splits the stream into messages as byte arrays: LF-terminated lines, without the LF, and after the handshake also
 * length-prefixed messages ({@link Framing}). An incomplete last message is dropped silently, because a broken
 * connection is not the peer's fault.
 */
final class MessageDecoder extends ByteToMessageDecoder {
    private enum State {
        /** Only handshake lines are expected. */
        HANDSHAKE,
        HELD,
        OPEN,
        /** The peer exceeded the limit or the connection is closing, so all further input is discarded. */
        DISCARDING
    }

    /** Only a longer message can be {@linkplain #evict evicted}. Shorter ones are not all resent. */
    private static final int EVICTABLE_BYTES = 32 * 1024;

    private final IntPredicate mayRead;
    private State state = State.HANDSHAKE;
    private int limit = WireLimits.HANDSHAKE_LINE_BYTES;
    private int scanned;
    private boolean anyLine;

    /** The most bytes that are left of an evicted message; 0 if there is none. */
    private long evictedLeft;

    /** Whether that message ends with an LF. */
    private boolean isEvictedLine;

    /** Sets the message size limit after the handshake. Held bytes are decoded at the next read. */
    void allowLines(int bytes) {
        if (state == State.HANDSHAKE || state == State.HELD) {
            state = State.OPEN;
            limit = bytes;
        } else if (state == State.OPEN) {
            // Never lowered, because a longer line may be in flight.
            limit = Math.max(limit, bytes);
        }
    }

    /**
     * @param mayRead whether a message of this length may be decoded now; if not, the caller must trigger a read later
     */
    MessageDecoder(IntPredicate mayRead) {
        this.mayRead = mayRead;
    }

    /** Returns the current message size limit in bytes. */
    int limit() {
        return limit;
    }

    /** Returns the number of bytes buffered but not yet decoded. */
    int unfinishedBytes() {
        return actualReadableBytes();
    }

    /** Returns the memory that holds those bytes. */
    int bufferBytes() {
        return internalBuffer().capacity();
    }

    /**
     * Discards the first message in the buffer, and its rest as it arrives. The caller must trigger a read later.
     *
     * @return the most bytes that the message may have, or empty if it is too short to be evicted
     */
    OptionalInt evict(ChannelHandlerContext context) {
        ByteBuf in = internalBuffer();
        if (state != State.OPEN || in.readableBytes() <= EVICTABLE_BYTES) {
            return OptionalInt.empty();
        }
        int length = 0;
        if (evictedLeft == 0) {
            isEvictedLine = in.getByte(in.readerIndex()) != Framing.MARK;
            int end = isEvictedLine ? endOfLine(in) : -1;
            length = !isEvictedLine ? in.getInt(in.readerIndex() + 1) : end < 0 ? limit : end - in.readerIndex();
            if (length <= EVICTABLE_BYTES || length > limit) {
                return OptionalInt.empty();
            }
            evictedLeft = length + (isEvictedLine ? 1L : Framing.HEADER_BYTES);
            scanned = 0;
        }
        skipEvicted(context, in);
        shrink();
        return OptionalInt.of(length);
    }

    private void skipEvicted(ChannelHandlerContext context, ByteBuf in) {
        int bytes = (int) Math.min(evictedLeft, in.readableBytes());
        int beforeEnd = isEvictedLine ? in.bytesBefore(bytes, (byte) '\n') : -1;
        in.skipBytes(beforeEnd < 0 ? bytes : beforeEnd + 1);
        evictedLeft = beforeEnd < 0 ? evictedLeft - bytes : 0;
        if (isEvictedLine && beforeEnd < 0 && evictedLeft == 0) {
            refuse(context);
        }
    }

    /** Discards what is buffered, and all further input. */
    void discardAll() {
        state = State.DISCARDING;
        internalBuffer().skipBytes(actualReadableBytes());
        shrink();
    }

    void shrink() {
        ReadBuffers.shrink(internalBuffer());
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        switch (state) {
            case HANDSHAKE, OPEN -> decodeFrame(context, in, out);
            case HELD -> {}
            case DISCARDING -> in.skipBytes(in.readableBytes());
        }
    }

    /**
     * The inherited method reads on after a read that gave no message, and would buffer all that a waiting peer sends.
     */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        discardSomeReadBytes();
        shrink();
        context.fireChannelReadComplete();
    }

    private void decodeFrame(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        boolean marked = in.getByte(in.readerIndex()) == Framing.MARK;
        if (evictedLeft > 0) {
            if (mayRead.test(0)) {
                skipEvicted(context, in);
            }
        } else if (marked && state == State.OPEN) {
            decodeLengthPrefixed(context, in, out);
        } else if (marked && anyLine) {
            refuse(context);
        } else {
            decodeLine(context, in, out);
        }
    }

    private void decodeLengthPrefixed(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.readableBytes() < Framing.HEADER_BYTES) {
            return;
        }
        long length = in.getUnsignedInt(in.readerIndex() + 1);
        if (length > limit) {
            refuse(context);
        } else if (in.readableBytes() - Framing.HEADER_BYTES >= length && mayRead.test((int) length)) {
            byte[] message = new byte[(int) length];
            in.skipBytes(Framing.HEADER_BYTES).readBytes(message);
            out.add(message);
        }
    }

    private void decodeLine(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        int end = endOfLine(in);
        int length = end < 0 ? in.readableBytes() : end - in.readerIndex();
        if (length > limit) {
            refuse(context);
        } else if (end < 0 || !mayRead.test(length)) {
            scanned = length;
        } else {
            byte[] line = new byte[length];
            in.readBytes(line).skipBytes(1);
            scanned = 0;
            anyLine = true;
            out.add(line);
        }
    }

    private int endOfLine(ByteBuf in) {
        return in.indexOf(in.readerIndex() + scanned, in.writerIndex(), (byte) '\n');
    }

    /** Rejects an oversized first line. A later message is held: it may follow a handshake still being verified. */
    private void refuse(ChannelHandlerContext context) {
        boolean mayBeOver = state == State.HANDSHAKE && anyLine;
        state = mayBeOver ? State.HELD : State.DISCARDING;
        context.fireUserEventTriggered(mayBeOver ? Signal.HELD : Signal.TOO_LONG);
    }

    /** The user events that the decoder fires. */
    enum Signal {
        /** A message exceeds the limit; nothing more is decoded. */
        TOO_LONG,
        /** A message exceeds the handshake's limit, but the handshake may have succeeded; reads wait for its result. */
        HELD
    }
}
