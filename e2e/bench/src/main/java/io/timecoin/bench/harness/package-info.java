/** Runs the processes of a benchmark in isolation from the networks of the user. */
@NullMarked
package io.timecoin.bench.harness;

import org.jspecify.annotations.NullMarked;
