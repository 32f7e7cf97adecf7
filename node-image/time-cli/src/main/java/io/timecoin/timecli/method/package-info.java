/** Generates one command per JSON-RPC method from the OpenRPC document. */
@NullMarked
package io.timecoin.timecli.method;

import org.jspecify.annotations.NullMarked;
