/** The subcommands of {@code time-node}. */
@NullMarked
package io.timecoin.node.app.command;

import org.jspecify.annotations.NullMarked;
