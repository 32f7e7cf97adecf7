/** Records what a simulated network has decided and signed, independently of what any node remembers. */
@NullMarked
package io.timecoin.simulator.history;

import org.jspecify.annotations.NullMarked;
