package io.timecoin.node.net;

import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.codec.DecoderException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.Objects;
import javax.net.ssl.SSLException;

/** Classifies socket exceptions and converts them to short messages. */
final class NetworkErrors {
    private NetworkErrors() {}

    /** Whether a dial failed without reaching the host. An outage takes the name server away too. */
    static boolean isUnanswered(Throwable cause) {
        return cause instanceof ConnectTimeoutException
                || cause instanceof NoRouteToHostException
                || cause instanceof UnknownHostException;
    }

    static String describe(Throwable cause) {
        return switch (cause) {
            case ConnectTimeoutException _ -> "connection timed out";
            case UnknownHostException _ -> "the host name is unknown";
            case NoRouteToHostException _ -> "no route to the host";
            case ConnectException _ -> "connection refused";
            case DecoderException decoding when decoding.getCause() != null -> describe(decoding.getCause());
            case SSLException tls -> "TLS: " + tls.getMessage();
            default -> Objects.requireNonNullElse(cause.getMessage(), cause.toString());
        };
    }
}
