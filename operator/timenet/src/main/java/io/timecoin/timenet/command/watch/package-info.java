/** Waits for a network to reach a requested state, and reports progress and the outcome. */
@NullMarked
package io.timecoin.timenet.command.watch;

import org.jspecify.annotations.NullMarked;
