package io.timecoin.wallet;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Holds a payment back while the node sees no quorum. Signed then, it would lock its coins at a few voters only, and
 * could be neither completed nor cancelled.
 *
 * @param notices receives the reason for a wait
 */
record QuorumWait(WalletNode node, Pace pace, Consumer<String> notices) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /**
     * After an outage, voters resend its payments, which may hold this wallet's coins. Until then, a voter that has
     * returned would lock a conflicting spend. It takes two rounds of 2 s, and this allows twice as long.
     */
    private static final Duration RESENDING = Duration.ofSeconds(8);

    /**
     * Returns whether it had to wait. The time that voters need to resend does not count towards the timeout.
     *
     * @throws WalletException if there is still no quorum after the timeout
     */
    boolean await(Duration timeout) throws WalletException, NodeException, InterruptedException {
        return switch (node.quorum()) {
            case QuorumStatus.Present(Optional<Duration> age) -> awaitResending(age.orElse(RESENDING));
            case QuorumStatus.Missing(String reason) -> {
                if (timeout.isPositive()) {
                    notices.accept("waiting up to %d s before signing: %s".formatted(timeout.toSeconds(), reason));
                }
                awaitResending(awaitReturn(reason, pace.now().plus(timeout)).age().orElse(Duration.ZERO));
                yield true;
            }
        };
    }

    /**
     * Waits until the node knows the payments of an outage that has just ended, but not for a missing quorum.
     *
     * @return what the node saw before the wait
     */
    QuorumStatus awaitResending() throws NodeException, InterruptedException {
        QuorumStatus seen = node.quorum();
        if (seen instanceof QuorumStatus.Present(Optional<Duration> age)) {
            awaitResending(age.orElse(RESENDING));
        }
        return seen;
    }

    private boolean awaitResending(Duration age) throws InterruptedException {
        Duration left = RESENDING.minus(age);
        if (left.isPositive()) {
            notices.accept(
                    "the voters have only just connected, so they get %d s to exchange earlier payments"
                            .formatted(Math.ceilDiv(left.toMillis(), 1_000)));
            pace.sleep(left);
        }
        return left.isPositive();
    }

    private QuorumStatus.Present awaitReturn(String firstReason, Instant deadline)
            throws WalletException, InterruptedException {
        String reason = firstReason;
        while (pace.now().isBefore(deadline)) {
            pace.sleep(POLL_INTERVAL);
            switch (poll()) {
                case QuorumStatus.Present present -> {
                    return present;
                }
                case QuorumStatus.Missing(String newer) -> reason = newer;
            }
        }
        throw new WalletException(
                WalletException.Reason.UNCONFIRMED, reason + "; nothing is signed until enough masternodes run");
    }

    /** The node may restart with the others. */
    private QuorumStatus poll() throws InterruptedException {
        try {
            return node.quorum();
        } catch (NodeException e) {
            return new QuorumStatus.Missing(String.valueOf(e.getMessage()));
        }
    }
}
