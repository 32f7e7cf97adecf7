/**
 * Implements {@code timenet recover}, which continues a chain that has lost its quorum for good (disaster-recovery.md).
 * It finds the surviving voters, shows the risk, and collects a statement and a signature from each. Start with {@link
 * io.timecoin.timenet.recovery.RecoveryRun}.
 *
 * <p>The <em>owner</em> is whoever runs the command. It can call only the owner's nodes, and exchanges a file with
 * other owners.
 */
@NullMarked
package io.timecoin.timenet.recovery;

import org.jspecify.annotations.NullMarked;
