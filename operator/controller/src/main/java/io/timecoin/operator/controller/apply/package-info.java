/** Writes to the API server: only objects that have changed, and only those that belong to the network. */
@NullMarked
package io.timecoin.operator.controller.apply;

import org.jspecify.annotations.NullMarked;
