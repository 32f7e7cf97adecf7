/** Defines the status model that nodes report and all clients read. */
@NullMarked
package io.timecoin.node.status;

import org.jspecify.annotations.NullMarked;
