/** Verifies a transaction's finality without trusting the node that serves the proof. */
@NullMarked
package io.timecoin.timecli.finality;

import org.jspecify.annotations.NullMarked;
