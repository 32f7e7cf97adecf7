package io.timecoin.node.rpc.http;

import io.timecoin.node.crypto.Bytes;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;

/**
 * A complete HTTP request, independent of its connection.
 *
 * @param path decoded, without the query or a trailing slash
 * @param headers by lower-case name; the values of a repeated header are joined with commas
 * @param client the remote address
 * @param encrypted whether it arrived over TLS
 * @param memory the lease that a large response is charged to while it is built
 */
public record Request(
        String method,
        String path,
        Map<String, String> headers,
        InetAddress client,
        boolean encrypted,
        Bytes body,
        MemoryBudget.Lease memory) {
    public Request {
        headers = Map.copyOf(headers);
    }

    /** Returns the value of a header, whose name must be in lower case. */
    public Optional<String> header(CharSequence name) {
        return Optional.ofNullable(headers.get(name.toString()));
    }

    Request withBody(Bytes received) {
        return new Request(method, path, headers, client, encrypted, received, memory);
    }
}
