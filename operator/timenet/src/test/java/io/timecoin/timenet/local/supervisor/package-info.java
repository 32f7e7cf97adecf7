/** Tests of this package. */
@NullMarked
package io.timecoin.timenet.local.supervisor;

import org.jspecify.annotations.NullMarked;
