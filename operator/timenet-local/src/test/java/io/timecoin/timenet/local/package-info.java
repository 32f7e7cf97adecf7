/** Tests of the local platform. */
@NullMarked
package io.timecoin.timenet.local;

import org.jspecify.annotations.NullMarked;
