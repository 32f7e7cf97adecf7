package io.timecoin.node.rpc.methods;

import io.timecoin.node.rpc.jsonrpc.CallException;
import io.timecoin.node.rpc.jsonrpc.ErrorCode;
import io.timecoin.node.store.query.TransactionLocation;
import java.util.Map;
import java.util.Optional;

/**
 * The blocks that a node lacks, and the errors that say so. What was in those blocks looks the same as what never
 * existed. The errors keep their codes and reasons, on which released clients rely, and add {@code pruned_below}.
 *
 * @param lowest the lowest height above the genesis whose block is stored
 */
record PrunedHistory(long lowest) {

    /** Call it after a lookup has failed, so that it covers whatever was pruned meanwhile. */
    static PrunedHistory of(NodeQuery node) throws InterruptedException {
        return new PrunedHistory(node.lowestBlock());
    }

    boolean isPruned() {
        return lowest > 1;
    }

    /** Returns the error for something that the node does not know, and that a pruned block may hold. */
    CallException notFound(String message) {
        return unknown(ErrorCode.NOT_FOUND, ErrorCode.NOT_FOUND.name(), message);
    }

    /** Like {@link #notFound}, with any code and reason. */
    CallException unknown(ErrorCode code, String reason, String message) {
        if (!isPruned()) {
            return new CallException(code, reason, message);
        }
        return new CallException(
                code,
                reason,
                "%s; this node has pruned the blocks below %d, so ask an unpruned node to be sure"
                        .formatted(message, lowest),
                data());
    }

    /** Returns the error for something that is certainly in a pruned block, as the message says. */
    CallException pruned(String message) {
        return new CallException(ErrorCode.NOT_FOUND, ErrorCode.NOT_FOUND.name(), message, data());
    }

    private Map<String, Long> data() {
        return Map.of("pruned_below", lowest);
    }

    /**
     * Returns the height of the block that made an unspent output. A copy does not prove which pruned block that was,
     * so the highest is used, which gives a lower bound of the confirmations.
     */
    Optional<Long> heightOf(Optional<TransactionLocation> made) {
        return made.map(TransactionLocation::height).or(() -> isPruned() ? Optional.of(lowest - 1) : Optional.empty());
    }
}
