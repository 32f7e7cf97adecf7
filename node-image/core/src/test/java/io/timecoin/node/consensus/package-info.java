/** Tests each consensus rule in isolation, and whole networks in timed and asynchronous simulations. */
@NullMarked
package io.timecoin.node.consensus;

import org.jspecify.annotations.NullMarked;
