package io.timecoin.operator.rollout.reconcile;

import java.util.List;

/**
 * What a rollout waits for, or why it fails.
 *
 * @param message the text for the status
 * @param masternodes the names of the own masternodes that cause it; empty if it is specific to none
 */
public record Obstacle(String message, List<String> masternodes) {
    public Obstacle {
        masternodes = List.copyOf(masternodes);
    }

    /** Returns an obstacle that is specific to no masternode. */
    public static Obstacle of(String message) {
        return new Obstacle(message, List.of());
    }

    /** Returns an obstacle that one masternode causes. */
    public static Obstacle of(String message, String masternode) {
        return new Obstacle(message, List.of(masternode));
    }
}
