/** Coordinated shutdown: a masternode asks the others before it stops, to keep a quorum (consensus.md, Stopping). */
@NullMarked
package io.timecoin.node.shutdown;

import org.jspecify.annotations.NullMarked;
