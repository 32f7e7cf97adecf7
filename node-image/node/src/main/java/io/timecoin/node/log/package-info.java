/** Formats and writes the node's log: one structured line per event. */
@NullMarked
package io.timecoin.node.log;

import org.jspecify.annotations.NullMarked;
