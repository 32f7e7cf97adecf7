/** Previews a change to a network without applying it. */
@NullMarked
package io.timecoin.timenet.command.plan;

import org.jspecify.annotations.NullMarked;
