package io.timecoin.console.page;

import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Explains a network's most severe problem to users who do not know its conditions.
 *
 * @param advice what to do about it
 */
record Diagnosis(String sentence, String advice) {
    /** Diagnoses a status from its unhealthy conditions. */
    static Diagnosis of(TimeNetworkStatus status, List<Condition> troubles) {
        Function<String, Optional<Condition>> trouble =
                type -> troubles.stream().filter(one -> type.equals(one.getType())).findFirst();
        return trouble.apply("BlocksAdvancing")
                .map(blocks -> blocks(status, blocks))
                .or(() -> trouble.apply("PaymentsFinal").map(_ -> payments()))
                .or(() -> trouble.apply("Ready").map(_ -> unmanaged()))
                .or(() ->
                        trouble.apply("RolloutComplete")
                                .flatMap(rollout -> rollout(status, rollout)))
                .or(() -> trouble.apply("Degraded").flatMap(degraded -> down(status, degraded)))
                .or(() -> trouble.apply("FaultTolerant").map(_ -> intolerant()))
                .or(() -> trouble.apply("Seated").map(Diagnosis::unseated))
                .orElseGet(() ->
                        new Diagnosis(
                                "Blocks and payments continue, but the network needs attention.",
                                ""));
    }

    private static Diagnosis blocks(TimeNetworkStatus status, Condition blocks) {
        if ("Bootstrapping".equals(blocks.getReason())) {
            return new Diagnosis("Waiting for the first block.", "");
        }
        if ("Unknown".equals(blocks.getStatus())) {
            return new Diagnosis(
                    "No masternode answers, so the state of the chain is unknown.",
                    "Check that the masternodes run and that the operator can reach their RPC ports.");
        }
        int lacking = -HealthSummary.beyondQuorum(status);
        return new Diagnosis(
                "The chain has halted.",
                lacking > 0
                        ? "Bring back at least %s. Blocks resume automatically once a quorum is live."
                                .formatted(
                                        lacking == 1 ? "one masternode" : lacking + " masternodes")
                        : "A quorum is live but decides no block. Read the masternodes' logs, and check their clocks and disks.");
    }

    private static Diagnosis payments() {
        return new Diagnosis(
                "Payments have stopped.",
                "Too few masternodes approve payments. Fix the reason that each of them gives below.");
    }

    private static Diagnosis intolerant() {
        return new Diagnosis(
                "Blocks and payments continue, but the chain tolerates no further faulty voter.",
                "Add a masternode, or endorse one of another owner.");
    }

    private static Diagnosis unseated(Condition seated) {
        return new Diagnosis(
                "Blocks and payments continue, but masternodes of this network have no vote.",
                "EndorsementMissing".equals(seated.getReason())
                        ? "Send the command below to the other owners. Standbys earn rewards meanwhile."
                        : "Standbys earn rewards, and are seated automatically when their turn comes.");
    }

    private static Diagnosis unmanaged() {
        return new Diagnosis(
                "The network is not ready.",
                "Fix the cause below. The operator then continues automatically.");
    }

    private static Optional<Diagnosis> rollout(TimeNetworkStatus status, Condition rollout) {
        String image =
                Optional.ofNullable(status.rollout())
                        .map(RolloutStatus::image)
                        .orElse("the new image");
        if ("RolledBack".equals(rollout.getReason())) {
            return Optional.of(
                    new Diagnosis(
                            "The rollout of %s failed and was rolled back.".formatted(image),
                            "Blocks and payments continue. Revert the change to the spec, or roll out a fixed image."));
        }
        return Optional.ofNullable(status.rollout())
                .filter(ended ->
                        ended.step() == RolloutStep.FAILED || ended.step() == RolloutStep.PAUSED)
                .map(_ ->
                        new Diagnosis(
                                "The rollout of %s failed.".formatted(image),
                                "Roll back, or change the spec to a fixed image. No other masternode is replaced until then."));
    }

    private static Optional<Diagnosis> down(TimeNetworkStatus status, Condition degraded) {
        return Optional.of(
                        new Diagnosis(
                                "Blocks and payments continue, but masternodes are down.",
                                "Bring them back. " + HealthSummary.describeTolerance(status)))
                .filter(_ -> "MasternodesDown".equals(degraded.getReason()));
    }

    /** Returns a heading for an unhealthy condition, whose type alone would read as the opposite. */
    static String title(Condition trouble) {
        return switch (trouble.getType()) {
            case "Ready" -> "Not ready";
            case "BlocksAdvancing" -> "No new blocks";
            case "PaymentsFinal" -> "No final payments";
            case "HandshakesHealthy" -> "Connection problems";
            case "VersionsMatch" -> "Versions not confirmed equal";
            case "RolloutComplete" -> "Rollout incomplete";
            case "Scaled" -> "Scaling incomplete";
            case "Seated" -> "No seat";
            case "FaultTolerant" -> "No fault tolerance";
            case "Degraded" -> "Degraded";
            case "BackedUp" -> "No current backup";
            default -> requireNonNullElse(trouble.getReason(), trouble.getType());
        };
    }
}
