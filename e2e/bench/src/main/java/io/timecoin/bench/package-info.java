/** Implements {@code timenet bench}. Benchmarks print medians and, unlike tests, do not fail on a slow machine. */
@NullMarked
package io.timecoin.bench;

import org.jspecify.annotations.NullMarked;
