/** Tests of benchmark input and output. */
@NullMarked
package io.timecoin.bench;

import org.jspecify.annotations.NullMarked;
