/** Tests of this package. */
@NullMarked
package io.timecoin.timenet.local.state;

import org.jspecify.annotations.NullMarked;
