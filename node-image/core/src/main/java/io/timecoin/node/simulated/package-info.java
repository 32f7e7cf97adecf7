/** Test doubles for signatures and storage, in a jar of their own: for simulations and tests, never for a node. */
@NullMarked
package io.timecoin.node.simulated;

import org.jspecify.annotations.NullMarked;
