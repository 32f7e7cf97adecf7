package io.timecoin.operator.controller.membership;

import io.timecoin.operator.rollout.network.Obstacle;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Records the last attempt to register or deregister a masternode.
 *
 * @param obstacle what blocked it, if anything
 * @param at when it was attempted
 */
public record Attempt(Optional<Obstacle> obstacle, Instant at) {
    /** Retry delay while funds are missing. Funding is manual, and each attempt costs an RPC call and a Lease. */
    private static final Duration UNTIL_COINS_COME = Duration.ofSeconds(15);

    /** Whether the attempt lacked funds too recently to retry. */
    boolean awaitsCoins(Instant now) {
        return obstacle.filter(Obstacle::lacksCoins).isPresent()
                && now.isBefore(at.plus(UNTIL_COINS_COME));
    }
}
