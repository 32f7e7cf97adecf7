/**
 * One node's part in continuing a chain that cannot continue by itself (recovery.md).
 *
 * <p>In a <em>recovery</em>, the voters that survive the loss of a quorum continue without the others; see {@link
 * io.timecoin.node.recovery.RecoveryTracker}. In a <em>rewind</em>, all voters continue from a backup, and this package
 * holds what a node stores about it.
 */
@NullMarked
package io.timecoin.node.recovery;

import org.jspecify.annotations.NullMarked;
