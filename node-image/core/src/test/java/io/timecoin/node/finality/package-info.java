/** Tests the parts of finality in isolation, and whole networks in an asynchronous simulation. */
@NullMarked
package io.timecoin.node.finality;

import org.jspecify.annotations.NullMarked;
