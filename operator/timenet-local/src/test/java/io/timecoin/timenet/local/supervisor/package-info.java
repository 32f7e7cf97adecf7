/** Tests of the supervisor. */
@NullMarked
package io.timecoin.timenet.local.supervisor;

import org.jspecify.annotations.NullMarked;
