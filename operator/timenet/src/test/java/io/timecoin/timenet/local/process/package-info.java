/** Tests of this package. */
@NullMarked
package io.timecoin.timenet.local.process;

import org.jspecify.annotations.NullMarked;
