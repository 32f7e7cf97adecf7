/** Test doubles for signatures and storage, for simulations and tests. A real node never uses them. */
@NullMarked
package io.timecoin.node.simulated;

import org.jspecify.annotations.NullMarked;
