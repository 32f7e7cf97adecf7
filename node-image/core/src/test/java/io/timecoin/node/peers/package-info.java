/** Tests each rule of the peer table in isolation, and many tables in a simulated network. */
@NullMarked
package io.timecoin.node.peers;

import org.jspecify.annotations.NullMarked;
