/** Tests of the benchmark of an old chain. */
@NullMarked
package io.timecoin.bench.age;

import org.jspecify.annotations.NullMarked;
