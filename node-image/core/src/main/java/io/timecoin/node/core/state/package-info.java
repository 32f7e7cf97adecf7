/** The settings, chain state and statistics that the node's drivers share. */
@NullMarked
package io.timecoin.node.core.state;

import org.jspecify.annotations.NullMarked;
