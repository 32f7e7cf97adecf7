/** When masternodes vote for the next rules, or for taking an absent one out of the set (consensus.md, Rules). */
@NullMarked
package io.timecoin.node.rules;

import org.jspecify.annotations.NullMarked;
