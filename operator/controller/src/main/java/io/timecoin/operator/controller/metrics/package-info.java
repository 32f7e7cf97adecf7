/** The operator's Prometheus metrics. */
@NullMarked
package io.timecoin.operator.controller.metrics;

import org.jspecify.annotations.NullMarked;
