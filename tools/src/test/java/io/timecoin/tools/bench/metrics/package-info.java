/** Tests of this package. */
@NullMarked
package io.timecoin.tools.bench.metrics;

import org.jspecify.annotations.NullMarked;
