/** Tests of the commands. */
@NullMarked
package io.timecoin.timenet.command;

import org.jspecify.annotations.NullMarked;
