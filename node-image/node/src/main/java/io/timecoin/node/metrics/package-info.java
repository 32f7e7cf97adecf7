/** Exports the node's Prometheus metrics, all named {@code time_node_…}. */
@NullMarked
package io.timecoin.node.metrics;

import org.jspecify.annotations.NullMarked;
