package io.timecoin.timenet.command.rollout;

import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.cli.CommandException;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.platform.health.HealthSummary;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionType;
import io.timecoin.timenet.command.watch.Outcome;
import java.util.Optional;

/**
 * The JSON that a {@link RolloutCommand} prints. Every field is always present; an unknown one is empty or 0.
 *
 * @param result {@code Complete}, {@code Held}, {@code Failed}, {@code TimedOut}, {@code Superseded}, {@code NotFound}
 *     or {@code Invalid}; {@code Paused} and {@code Resumed} take the place of the first for those commands
 * @param reason why the network does not run its spec, as the reason of a condition
 * @param message the explanation of a hold or an error
 * @param generation the generation of the spec that the status describes
 * @param stableImage the image of the last completed rollout
 * @param image the image of the latest rollout, which {@code revision}, the waves and {@code missedSlots} describe too
 */
record RolloutResult(
        String network,
        String result,
        String reason,
        String message,
        long generation,
        String stableImage,
        String image,
        String revision,
        int wave,
        int waves,
        long missedSlots,
        long height) {

    static RolloutResult of(String network, Outcome outcome, String success, TimeNetworkStatus status) {
        return outcome instanceof Outcome.Held(String message)
                ? of(network, "Held", message, status)
                : of(network, success, "", status);
    }

    static RolloutResult of(String network, CommandException failure, TimeNetworkStatus status) {
        String result =
                switch (failure.exitCode()) {
                    case TIMED_OUT -> "TimedOut";
                    case SUPERSEDED -> "Superseded";
                    case NOT_FOUND -> "NotFound";
                    case BAD_INPUT -> "Invalid";
                    case OK, FAILED, OUTPUT_LOST -> "Failed";
                };
        return of(network, result, requireNonNullElse(failure.getMessage(), ""), status);
    }

    private static RolloutResult of(String network, String result, String message, TimeNetworkStatus status) {
        Optional<RolloutStatus> rollout = Optional.ofNullable(status.rollout());
        return new RolloutResult(
                network,
                result,
                reason(status),
                message,
                requireNonNullElse(status.observedGeneration(), 0L),
                requireNonNullElse(status.image(), ""),
                rollout.map(RolloutStatus::image).orElse(""),
                rollout.map(RolloutStatus::revision).orElse(""),
                rollout.map(RolloutStatus::wave).orElse(0),
                rollout.map(RolloutStatus::waves).orElse(0),
                rollout.map(RolloutStatus::missedSlots).orElse(0L),
                new HealthSummary(status).height());
    }

    private static String reason(TimeNetworkStatus status) {
        if (status.phase() == Phase.HIBERNATED) {
            return ConditionReason.HIBERNATED.text();
        }
        return ConditionType.STALLED
                .findIn(status)
                .or(() -> ConditionType.RECONCILING.findIn(status))
                .map(Condition::getReason)
                .orElse("");
    }
}
