/** Evidence that a masternode has double-signed (consensus.md, Faults). */
@NullMarked
package io.timecoin.node.evidence;

import org.jspecify.annotations.NullMarked;
