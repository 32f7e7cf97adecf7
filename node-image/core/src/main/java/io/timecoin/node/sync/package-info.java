/** Block sync: finds and downloads missing blocks, and decides when the node has caught up to join consensus. */
@NullMarked
package io.timecoin.node.sync;

import org.jspecify.annotations.NullMarked;
