/** Starts, stops and inspects the processes of local masternodes and supervisors. */
@NullMarked
package io.timecoin.timenet.local.process;

import org.jspecify.annotations.NullMarked;
