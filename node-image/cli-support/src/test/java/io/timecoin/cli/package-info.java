/** Tests of the code that both command-line programs share. */
@NullMarked
package io.timecoin.cli;

import org.jspecify.annotations.NullMarked;
