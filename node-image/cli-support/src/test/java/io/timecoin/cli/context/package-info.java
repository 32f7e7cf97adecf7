/** Tests of this package. */
@NullMarked
package io.timecoin.cli.context;

import org.jspecify.annotations.NullMarked;
