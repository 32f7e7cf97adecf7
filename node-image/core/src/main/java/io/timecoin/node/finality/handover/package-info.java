/**
 * What only rule sets 1 to 3 need: locks that never end, their handover to the next voter set, and the way from there
 * to rule set 4. A chain under rule set 4 runs none of it.
 */
@NullMarked
package io.timecoin.node.finality.handover;

import org.jspecify.annotations.NullMarked;
