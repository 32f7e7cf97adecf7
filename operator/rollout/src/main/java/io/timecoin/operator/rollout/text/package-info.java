/** Formats the text that conditions, events and gate reports share. */
@NullMarked
package io.timecoin.operator.rollout.text;

import org.jspecify.annotations.NullMarked;
