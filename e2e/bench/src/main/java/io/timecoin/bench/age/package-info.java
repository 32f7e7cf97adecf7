/** Measures how the costs of a node, a wallet and the explorer grow with the age of the chain. */
@NullMarked
package io.timecoin.bench.age;

import org.jspecify.annotations.NullMarked;
