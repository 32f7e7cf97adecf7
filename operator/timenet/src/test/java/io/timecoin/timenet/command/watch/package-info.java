/** Tests of watching a network. */
@NullMarked
package io.timecoin.timenet.command.watch;

import org.jspecify.annotations.NullMarked;
