/** Records the last 24 hours of a network's metrics for the charts. */
@NullMarked
package io.timecoin.console.chart;

import org.jspecify.annotations.NullMarked;
