/** Tests of the peer table's API types. */
@NullMarked
package io.timecoin.node.peers.api;

import org.jspecify.annotations.NullMarked;
