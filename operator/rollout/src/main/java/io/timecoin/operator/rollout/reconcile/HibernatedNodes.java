package io.timecoin.operator.rollout.reconcile;

import java.util.List;
import java.util.Map;

/**
 * Lists the masternodes that {@code spec.hibernate} hibernates individually.
 *
 * @param hibernated the masternodes that are stopped or stopping
 * @param refused the masternodes that must keep running for now, each with the reason as a sentence fragment
 */
public record HibernatedNodes(List<String> hibernated, Map<String, String> refused) {

    public HibernatedNodes {
        hibernated = List.copyOf(hibernated);
    }

    /** Returns a message for each masternode that must keep running. */
    public List<String> describeRefusals() {
        return refused.entrySet().stream().map(one -> one.getKey() + " keeps running: " + one.getValue()).toList();
    }
}
