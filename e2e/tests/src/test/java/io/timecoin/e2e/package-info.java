/** Networks of real local processes, driven through the command line. */
@NullMarked
package io.timecoin.e2e;

import org.jspecify.annotations.NullMarked;
