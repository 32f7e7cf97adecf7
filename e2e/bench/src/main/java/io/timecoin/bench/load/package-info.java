/** Generates the payments and the invalid traffic that benchmarks send to nodes. */
@NullMarked
package io.timecoin.bench.load;

import org.jspecify.annotations.NullMarked;
