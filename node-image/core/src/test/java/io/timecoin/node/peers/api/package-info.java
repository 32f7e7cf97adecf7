/** Tests of this package. */
@NullMarked
package io.timecoin.node.peers.api;

import org.jspecify.annotations.NullMarked;
