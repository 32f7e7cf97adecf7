/** Tests of coordinated shutdown. */
@NullMarked
package io.timecoin.node.shutdown;

import org.jspecify.annotations.NullMarked;
