/** Tests of the operator's metrics. */
@NullMarked
package io.timecoin.operator.controller.metrics;

import org.jspecify.annotations.NullMarked;
