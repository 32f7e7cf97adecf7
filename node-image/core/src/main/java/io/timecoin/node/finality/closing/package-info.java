/** Fills and checks the blocks that end a voter set, among them the one that activates rule set 4. */
@NullMarked
package io.timecoin.node.finality.closing;

import org.jspecify.annotations.NullMarked;
