package io.timecoin.operator.rollout.pass;

import java.util.List;
import java.util.Map;

/**
 * Lists the masternodes that {@code spec.hibernate} hibernates individually.
 *
 * @param asleep the masternodes that are stopped or stopping
 * @param refused the masternodes that must keep running for now, each with the reason as a sentence fragment
 */
public record Sleepers(List<String> asleep, Map<String, String> refused) {
    static final Sleepers NONE = new Sleepers(List.of(), Map.of());

    public Sleepers {
        asleep = List.copyOf(asleep);
    }

    /** Returns a message for each masternode that must keep running. */
    public List<String> words() {
        return refused.entrySet().stream()
                .map(one -> one.getKey() + " keeps running: " + one.getValue())
                .toList();
    }
}
