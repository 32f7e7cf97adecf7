/** Tests of a local network's stored state. */
@NullMarked
package io.timecoin.timenet.local.state;

import org.jspecify.annotations.NullMarked;
