/** The options and arguments that several commands share. */
@NullMarked
package io.timecoin.timenet.command.option;

import org.jspecify.annotations.NullMarked;
