/** Feeds damaged input to the parsers of a module. */
@NullMarked
package io.timecoin.parsers;

import org.jspecify.annotations.NullMarked;
