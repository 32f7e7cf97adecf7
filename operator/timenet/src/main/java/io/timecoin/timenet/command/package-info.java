/** The root {@code timenet} command, its error handling, and the subcommands that manage a whole network. */
@NullMarked
package io.timecoin.timenet.command;

import org.jspecify.annotations.NullMarked;
