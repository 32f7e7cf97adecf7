/** The commands that start, promote and roll back rollouts. */
@NullMarked
package io.timecoin.timenet.command.rollout;

import org.jspecify.annotations.NullMarked;
