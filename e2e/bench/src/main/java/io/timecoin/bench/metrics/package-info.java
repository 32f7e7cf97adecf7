/** Defines the benchmark metrics with their targets, and collects and summarizes their samples. */
@NullMarked
package io.timecoin.bench.metrics;

import org.jspecify.annotations.NullMarked;
