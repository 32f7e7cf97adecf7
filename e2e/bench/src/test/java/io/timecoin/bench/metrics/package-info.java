/** Tests of this package. */
@NullMarked
package io.timecoin.bench.metrics;

import org.jspecify.annotations.NullMarked;
