/** Describes a node's JSON-RPC API and provides typed clients for it. */
@NullMarked
package io.timecoin.api;

import org.jspecify.annotations.NullMarked;
