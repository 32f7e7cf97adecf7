/** Loads the TLS certificate and the private key of the RPC port. */
@NullMarked
package io.timecoin.node.rpc.tls;

import org.jspecify.annotations.NullMarked;
