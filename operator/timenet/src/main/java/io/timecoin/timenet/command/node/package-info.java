/** The commands that act on a single masternode. */
@NullMarked
package io.timecoin.timenet.command.node;

import org.jspecify.annotations.NullMarked;
