/** The entry point of the {@code time-node} process. */
@NullMarked
package io.timecoin.node.app;

import org.jspecify.annotations.NullMarked;
