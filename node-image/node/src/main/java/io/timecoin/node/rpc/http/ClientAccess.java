package io.timecoin.node.rpc.http;

import java.util.List;
import java.util.function.Supplier;

/**
 * The access rules for applications. Their tokens allow JSON-RPC calls, but cannot stop the node or finalize a rollout.
 *
 * @param tokens supplies the currently valid tokens; called for every request, and must not block
 * @param needsTls whether the tokens are rejected on a connection without TLS
 */
public record ClientAccess(Supplier<List<BearerToken>> tokens, boolean needsTls) {
    /** No client tokens. */
    public static final ClientAccess NONE = new ClientAccess(List::of, false);
}
