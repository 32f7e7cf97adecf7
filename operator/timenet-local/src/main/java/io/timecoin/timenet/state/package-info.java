/** The folders in which the local platform stores its networks and their nodes. */
@NullMarked
package io.timecoin.timenet.state;

import org.jspecify.annotations.NullMarked;
