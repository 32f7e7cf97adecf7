/** Tests the command lines of all programs together. */
@NullMarked
package io.timecoin.e2e.programs;

import org.jspecify.annotations.NullMarked;
