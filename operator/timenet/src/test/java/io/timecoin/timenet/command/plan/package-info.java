/** Tests of the commands that wait for a rollout. */
@NullMarked
package io.timecoin.timenet.command.plan;

import org.jspecify.annotations.NullMarked;
