/** Serves the web console of a network. */
@NullMarked
package io.timecoin.console;

import org.jspecify.annotations.NullMarked;
