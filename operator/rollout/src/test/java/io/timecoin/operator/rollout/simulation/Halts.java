package io.timecoin.operator.rollout.simulation;

import io.timecoin.crds.v1alpha1.spec.RolloutStrategy;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Says from the spec and the true state of a {@link FakeNetwork} when there are no blocks for a rollout to protect. */
final class Halts {
    /** An operator that looks less often than this was absent, and knows nothing of the time between. */
    static final Duration ABSENCE = Duration.ofSeconds(30);

    private static final Duration QUORUM_GRACE = Duration.ofSeconds(10);
    private static final Duration ROUNDS_GRACE = Duration.ofSeconds(30);
    private static final Duration MAX_LATENESS = Duration.ofMinutes(2);

    private final FakeNetwork network;
    private Instant lookedAt = Instant.EPOCH;
    private Optional<Instant> lostSince = Optional.empty();
    private Instant haltedAt = Instant.EPOCH;
    private boolean isHalted;
    private boolean isAllAtOnce;
    private String revision = "";
    private String request = "";
    private boolean hasRestartedAny;
    private boolean beganHalted;
    private boolean wasHalted;
    private boolean endedHalted;

    Halts(FakeNetwork network) {
        this.network = network;
    }

    /** Notes what is true as an operator reads the network. */
    void look() {
        Instant now = network.now();
        boolean wasAbsent = now.isAfter(lookedAt.plus(ABSENCE));
        lookedAt = now;
        // Nobody sees a quorum that comes and goes between two looks.
        if (network.live() == 0 && (lostSince.isEmpty() || wasAbsent)) {
            lostSince = Optional.of(network.quorumSeenAt());
        }
        Duration interval = network.interval();
        Duration late = interval.compareTo(MAX_LATENESS) < 0 ? interval : MAX_LATENESS;
        boolean isOverdue =
                !now.isBefore(
                        Collections.max(List.of(network.decidedAt().plus(interval), network.nextSlot()))
                                .plus(late)
                                .plus(ROUNDS_GRACE));
        if (isOverdue || (network.live() == 0 && lacksQuorumFor(QUORUM_GRACE, now))) {
            haltedAt = now;
        }
    }

    /** Notes that a decision on this spec and its revision was stored, from the look at {@code readAt}. */
    void decided(TimeNetworkSpec spec, String wanted, Instant readAt) {
        if (!wanted.equals(revision)) {
            revision = wanted;
            end();
        }
        if (!network.restartRequest().equals(request)) {
            request = network.restartRequest();
            hasRestartedAny = false;
        }
        isAllAtOnce = spec.rollout().strategy() == RolloutStrategy.ALL_AT_ONCE;
        isHalted = !haltedAt.isBefore(readAt);
        wasHalted |= isHalted;
        beganHalted |= isHalted && !hasRestartedAny;
        if (network.live() > 0 && readAt.equals(network.now())) {
            lostSince = Optional.empty();
        }
    }

    /** Notes that the rollout has restarted a masternode. */
    void restarted() {
        hasRestartedAny = true;
    }

    /** Notes that a rollout has ended, so that the next one must earn its own exemption. */
    void end() {
        endedHalted = wasHalted;
        hasRestartedAny = false;
        beganHalted = false;
        wasHalted = false;
    }

    /** Whether the quorum had been lost for this long at that time. */
    boolean lacksQuorumFor(Duration time, Instant at) {
        return lostSince.filter(since -> !at.isBefore(since.plus(time))).isPresent();
    }

    /** Whether the rollout replaces all masternodes together: by the spec, or because it began on a halted chain. */
    boolean isAllAtOnce() {
        return isAllAtOnce || beganHalted;
    }

    /** Whether the chain has been halted during the rollout, or the one that has just ended. */
    boolean hasSeenHalt() {
        return wasHalted || endedHalted;
    }

    /** Whether any voter may get the spec's revision now. */
    boolean allowAnyChange() {
        return isAllAtOnce() || isHalted;
    }

    /** Whether any voter may return to an earlier revision now. A rollback does not slow down again after a halt. */
    boolean allowAnyReturn() {
        return isAllAtOnce || wasHalted;
    }
}
