/** Tests of this package. */
@NullMarked
package io.timecoin.timenet.command.watch;

import org.jspecify.annotations.NullMarked;
