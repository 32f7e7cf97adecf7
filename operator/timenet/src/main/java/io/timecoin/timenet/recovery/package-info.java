/** Recovers a chain from a lost quorum: finds the survivors, assesses the risk, and drives their nodes. */
@NullMarked
package io.timecoin.timenet.recovery;

import org.jspecify.annotations.NullMarked;
