/** The reading of a network's status that the terminal and the web console share. */
@NullMarked
package io.timecoin.operator.platform.health;

import org.jspecify.annotations.NullMarked;
