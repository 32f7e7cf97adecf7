package io.timecoin.operator.controller.membership;

import io.timecoin.operator.rollout.network.RegistrationBlocker;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Records the last attempt to register or deregister a masternode.
 *
 * @param obstacle what blocked it, if anything
 * @param at when it was attempted
 */
public record RegistrationAttempt(Optional<RegistrationBlocker> obstacle, Instant at) {
    /** Retry delay while funds are missing. Funding is manual, and each attempt costs an RPC call and a Lease. */
    private static final Duration FUNDING_RETRY_DELAY = Duration.ofSeconds(15);

    /** Whether the attempt lacked funds too recently to retry. */
    boolean isAwaitingFunds(Instant now) {
        return obstacle.filter(RegistrationBlocker::lacksCoins).isPresent()
                && now.isBefore(at.plus(FUNDING_RETRY_DELAY));
    }
}
