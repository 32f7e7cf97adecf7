/** Drives rule set activation and seat changes from this node's view of voters and standbys. */
@NullMarked
package io.timecoin.node.core.rules;

import org.jspecify.annotations.NullMarked;
