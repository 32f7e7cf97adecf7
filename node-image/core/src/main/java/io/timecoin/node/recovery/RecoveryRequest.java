package io.timecoin.node.recovery;

import io.timecoin.node.certificate.recovery.RecoveryRecord;
import io.timecoin.node.certificate.recovery.RecoverySignature;
import io.timecoin.node.crypto.NodeId;
import java.util.List;
import java.util.SortedSet;

/** A request from a node's owner during a recovery. Only {@link Preview} is safe to accept from anyone else. */
public sealed interface RecoveryRequest {

    /** Returns the statement that the node would sign, and changes nothing. */
    record Preview(SortedSet<NodeId> survivors) implements RecoveryRequest {}

    /** Durably stops voting and approving, and signs a statement, which replaces any earlier one. */
    record Declare(SortedSet<NodeId> survivors) implements RecoveryRequest {}

    /**
     * Signs a record that holds the node's newest statement. This cannot be undone, and the node accepts the record.
     *
     * @param acceptLoss signs even if too few survive to keep every block and final payment
     */
    record Sign(RecoveryRecord record, boolean acceptLoss) implements RecoveryRequest {}

    /** Commits the blocks of an accepted record that all survivors have signed. It may be repeated. */
    record Complete(RecoveryRecord record, List<RecoverySignature> signatures) implements RecoveryRequest {
        public Complete {
            signatures = List.copyOf(signatures);
        }
    }

    /** Discards the statement and votes again, unless the node has signed a record. */
    record Withdraw() implements RecoveryRequest {}
}
