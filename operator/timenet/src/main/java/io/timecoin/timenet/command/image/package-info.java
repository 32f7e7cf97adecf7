/** The commands that build and list images. */
@NullMarked
package io.timecoin.timenet.command.image;

import org.jspecify.annotations.NullMarked;
