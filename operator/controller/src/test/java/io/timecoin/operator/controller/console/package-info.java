/** Tests of console requests. */
@NullMarked
package io.timecoin.operator.controller.console;

import org.jspecify.annotations.NullMarked;
