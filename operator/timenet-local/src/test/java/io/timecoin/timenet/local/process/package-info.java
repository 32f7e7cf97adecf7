/** Tests of local node processes. */
@NullMarked
package io.timecoin.timenet.local.process;

import org.jspecify.annotations.NullMarked;
