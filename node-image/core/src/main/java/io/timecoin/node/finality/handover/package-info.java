/** Hands the locks of one voter set over to the next. */
@NullMarked
package io.timecoin.node.finality.handover;

import org.jspecify.annotations.NullMarked;
