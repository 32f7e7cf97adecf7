/** Tests of this package. */
@NullMarked
package io.timecoin.node.shutdown;

import org.jspecify.annotations.NullMarked;
