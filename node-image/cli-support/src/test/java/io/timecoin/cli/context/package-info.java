/** Tests of the command-line context. */
@NullMarked
package io.timecoin.cli.context;

import org.jspecify.annotations.NullMarked;
