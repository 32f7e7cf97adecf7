/** Input parsing, output, polling and exit codes shared by {@code timenet} and {@code time-cli}. */
@NullMarked
package io.timecoin.cli;

import org.jspecify.annotations.NullMarked;
