package io.timecoin.node.rpc.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.timecoin.node.crypto.Bytes;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Accumulates a request whose headers have arrived. The body is discarded unless {@link #keepBody} was called. */
final class IncomingRequest {
    private final HttpRequest head;
    private final Request withoutBody;
    private final int maxBodyBytes;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream(0);
    private boolean kept;
    private long received;
    private long reserved;

    /**
     * @param head must have passed {@link #fault}
     */
    IncomingRequest(
            HttpRequest head, InetAddress client, boolean encrypted, MemoryBudget.Lease memory, int maxBodyBytes) {
        RequestTarget target = RequestTarget.parse(head.uri());
        this.head = head;
        this.withoutBody =
                new Request(
                        head.method().name(),
                        target.path(),
                        headers(head, target),
                        client,
                        encrypted,
                        Bytes.EMPTY,
                        memory);
        this.maxBodyBytes = maxBodyBytes;
    }

    HttpRequest head() {
        return head;
    }

    Request withoutBody() {
        return withoutBody;
    }

    /** Reserves memory for the whole Content-Length, so that such a body is rejected now or not at all. */
    Optional<Response> keepBody() {
        kept = true;
        return reserve(HttpUtil.getContentLength(head, 0L));
    }

    /** Appends a part of the body; returns an error response if it does not fit. */
    Optional<Response> append(ByteBuf part) {
        if (!kept) {
            return Optional.empty();
        }
        received += part.readableBytes();
        Optional<Response> refusal = reserve(received);
        if (refusal.isEmpty()) {
            body.writeBytes(ByteBufUtil.getBytes(part));
        }
        return refusal;
    }

    private Optional<Response> reserve(long bytes) {
        if (bytes > maxBodyBytes) {
            return fault(413, "the body is longer than " + maxBodyBytes + " bytes: split the request");
        }
        if (bytes > reserved) {
            if (!withoutBody.memory().tryGrow(MemoryBudget.REQUEST_COPIES * (bytes - reserved))) {
                return Optional.of(Response.busy("the RPC memory limit is reached"));
            }
            reserved = bytes;
        }
        return Optional.empty();
    }

    /** Returns the request with its body. */
    Request complete() {
        return withoutBody.withBody(Bytes.of(body.toByteArray()));
    }

    /** Validates the request line and the headers; returns an error response if they are invalid. */
    static Optional<Response> fault(HttpRequest head) {
        if (head.protocolVersion().majorVersion() != 1) {
            return fault(505, "use HTTP/1.1, not " + head.protocolVersion());
        }
        int hosts = head.headers().getAll(HttpHeaderNames.HOST).size();
        if (hosts > 1 || (hosts < 1 && head.protocolVersion().equals(HttpVersion.HTTP_1_1))) {
            return fault(400, "an HTTP/1.1 request must have one Host header, not " + hosts);
        }
        String expected = head.headers().get(HttpHeaderNames.EXPECT, "");
        if (!expected.isEmpty() && !HttpHeaderValues.CONTINUE.contentEqualsIgnoreCase(expected)) {
            return fault(417, "\"Expect: " + expected + "\" is not supported: omit it");
        }
        try {
            var _ = RequestTarget.parse(head.uri());
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return fault(400, head.uri() + " is not a valid path: " + e.getMessage());
        }
    }

    private static Optional<Response> fault(int status, String message) {
        return Optional.of(Response.error(status, message));
    }

    private static Map<String, String> headers(HttpRequest head, RequestTarget target) {
        Map<String, String> headers = new HashMap<>();
        head.headers()
                .forEach(header ->
                        headers.merge(
                                header.getKey().toLowerCase(Locale.ROOT),
                                header.getValue(),
                                (one, other) -> one + ", " + other));
        target.host().ifPresent(host -> headers.put(HttpHeaderNames.HOST.toString(), host));
        return headers;
    }
}
