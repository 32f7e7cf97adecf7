/** Tests of the plan of a change. */
@NullMarked
package io.timecoin.timenet.command.plan;

import org.jspecify.annotations.NullMarked;
