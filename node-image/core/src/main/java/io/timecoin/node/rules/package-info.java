/** Decides when a voter supports the next rule set, or a change of seats (membership.md, Rule sets). */
@NullMarked
package io.timecoin.node.rules;

import org.jspecify.annotations.NullMarked;
