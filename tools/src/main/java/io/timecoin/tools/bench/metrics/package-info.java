/** Defines the benchmark metrics with their targets, and collects and summarizes their samples. */
@NullMarked
package io.timecoin.tools.bench.metrics;

import org.jspecify.annotations.NullMarked;
