/** Tests: What both programs share. */
@NullMarked
package io.timecoin.cli;

import org.jspecify.annotations.NullMarked;
