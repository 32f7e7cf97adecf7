/** Tests of the benchmark metrics. */
@NullMarked
package io.timecoin.bench.metrics;

import org.jspecify.annotations.NullMarked;
