/** Tracks one node's role in recovering a chain that has lost its quorum. */
@NullMarked
package io.timecoin.node.recovery;

import org.jspecify.annotations.NullMarked;
