package io.timecoin.node.rpc;

import io.timecoin.node.rpc.http.AccessControl;
import io.timecoin.node.rpc.http.HttpLimits;
import io.timecoin.node.rpc.tls.ServerCertificate;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The address, access rules and limits of the RPC server.
 *
 * @param listen port 0 selects an ephemeral port
 * @param access the accepted credentials and web origins
 * @param methods the JSON-RPC methods to serve; empty for all
 * @param callsPerSecond the rate limit per client address; bursts of twice as many are allowed
 * @param tls the certificate for a new connection, if TLS is served
 */
public record RpcSettings(
        InetSocketAddress listen,
        AccessControl access,
        Set<String> methods,
        int callsPerSecond,
        HttpLimits limits,
        Supplier<Optional<ServerCertificate>> tls) {

    public RpcSettings {
        methods = Set.copyOf(methods);
    }
}
