/** Drives the finality state machine: gossips payments and approvals, and fetches missing certificates. */
@NullMarked
package io.timecoin.node.core.finality;

import org.jspecify.annotations.NullMarked;
