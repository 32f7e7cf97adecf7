/**
 * The data with which the surviving voters continue a chain that has lost its quorum (recovery.md, Steps).
 *
 * <p>Each survivor signs a {@link io.timecoin.node.certificate.recovery.Statement} of what it knows. All statements
 * form the {@link io.timecoin.node.certificate.recovery.RecoveryRecord}. From that, every node derives the same {@link
 * io.timecoin.node.certificate.recovery.RecoveryPlan}, with the blocks that continue the chain. Each survivor's {@link
 * io.timecoin.node.certificate.recovery.RecoverySignature} certifies those blocks.
 */
@NullMarked
package io.timecoin.node.certificate.recovery;

import org.jspecify.annotations.NullMarked;
