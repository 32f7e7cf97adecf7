/** Tests: what a benchmark reads and prints. */
@NullMarked
package io.timecoin.bench;

import org.jspecify.annotations.NullMarked;
