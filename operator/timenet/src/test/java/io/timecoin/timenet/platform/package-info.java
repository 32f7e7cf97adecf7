/** Tests of this package. */
@NullMarked
package io.timecoin.timenet.platform;

import org.jspecify.annotations.NullMarked;
