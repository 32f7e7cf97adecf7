/** Writes a network's status, conditions and events. */
@NullMarked
package io.timecoin.operator.controller.status;

import org.jspecify.annotations.NullMarked;
