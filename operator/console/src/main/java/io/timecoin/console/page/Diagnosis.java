package io.timecoin.console.page;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.status.Phase;
import io.timecoin.crds.v1alpha1.status.PreflightStep;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStep;
import io.timecoin.operator.platform.health.HealthSummary;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionStatus;
import io.timecoin.operator.rollout.status.ConditionType;
import java.util.List;
import java.util.Optional;

/**
 * Explains a network's health, or its most severe problem, to users who do not know its conditions.
 *
 * @param advice what to do; empty if no action is needed
 */
record Diagnosis(String sentence, String advice) {
    private static final Diagnosis PAYMENTS_STOPPED =
            new Diagnosis(
                    "Payments have stopped.",
                    "Too few masternodes approve payments. The message below says why, and what to do.");
    private static final Diagnosis NOT_READY =
            new Diagnosis(
                    "The network is not ready.", "Fix the cause below. The operator then continues automatically.");
    private static final Diagnosis NOT_OBSERVED =
            new Diagnosis("The current state of the network is unknown.", "Fix the cause below.");
    private static final Diagnosis NO_FAULT_TOLERANCE =
            new Diagnosis(
                    "Blocks and payments continue, but the chain tolerates no further faulty voter.",
                    "Add a masternode, or endorse one of another owner.");
    private static final Diagnosis VOTER_ABSTAINS =
            new Diagnosis(
                    "Blocks and payments continue, but a voter does not count yet, so the chain tolerates no further loss.",
                    "Stop no other masternode until it is ready. The message below says when that will be.");
    private static final Diagnosis OTHER =
            new Diagnosis("Blocks and payments continue, but the network needs attention.", "");

    private static final Diagnosis NOT_SCALED =
            new Diagnosis("Blocks and payments continue, but the masternodes do not match the spec yet.", "");

    /** Diagnoses a network in which a user has stopped these masternodes. */
    static Diagnosis of(String network, RolloutOutlook outlook, List<String> stopped) {
        HealthSummary health = outlook.health();
        return switch (health.level()) {
            case HEALTHY -> healthy(network, health);
            case CHANGING -> outlook.blockage().map(Blockage::diagnosis).orElseGet(() -> changing(network, health));
            case DEGRADED, UNAVAILABLE -> worstProblem(health, outlook.pending(), stopped);
        };
    }

    private static Diagnosis healthy(String network, HealthSummary health) {
        String state =
                health.warnings().stream().anyMatch(ConditionReason.CATCHING_UP::matches)
                        ? "is catching up: it decides overdue blocks"
                        : "is healthy: it produces blocks";
        return new Diagnosis("%s %s and finalizes payments. %s".formatted(network, state, tolerance(health)), "");
    }

    private static Diagnosis changing(String network, HealthSummary health) {
        Diagnosis byPhase = new Diagnosis(network + change(health.phase()), "");
        return health.rolloutProgress()
                .filter(_ -> health.phase() == Phase.ROLLING_OUT || health.phase() == Phase.ROLLING_BACK)
                .map(progress ->
                        switch (progress.stage()) {
                            case PREFLIGHT ->
                                    new Diagnosis(
                                            "The preflight is checking the change to %s before any masternode restarts."
                                                    .formatted(network),
                                            "");
                            case HELD ->
                                    new Diagnosis(
                                            "The rollout of %s is held at its canaries."
                                                    .formatted(progress.rollout().image()),
                                            "Promote it to continue, or roll back to abort it.");
                            case ABORTING ->
                                    new Diagnosis(
                                            "The rollout was aborted: %s is returning to its stable revision, and remains available."
                                                    .formatted(network),
                                            "");
                            case UPGRADING ->
                                    progress.returnsToEarlierImage()
                                            ? new Diagnosis(network + change(Phase.ROLLING_BACK), "")
                                            : byPhase;
                            case ROLLING_BACK -> byPhase;
                        })
                .orElse(byPhase);
    }

    private static String change(Phase phase) {
        return switch (phase) {
            case ROLLING_OUT -> " is being upgraded, and remains available.";
            case ROLLING_BACK -> " is being rolled back, and remains available.";
            case DELETING -> " is being removed.";
            case HIBERNATING -> " is going into hibernation: its masternodes stop.";
            case HIBERNATED -> " is hibernated: no masternode runs.";
            case WAKING -> " is resuming from hibernation: its chain is catching up.";
            case PENDING, BOOTSTRAPPING, RUNNING, DEGRADED, PAUSED -> " is starting.";
        };
    }

    private static String tolerance(HealthSummary health) {
        return switch (health.faultTolerance()) {
            case 0 -> "The chain halts if one more masternode fails.";
            case 1 -> "The chain can tolerate losing one masternode.";
            default -> "The chain can tolerate losing " + health.faultTolerance() + " masternodes.";
        };
    }

    private static Diagnosis worstProblem(
            HealthSummary health, Optional<PendingRollout> pending, List<String> stopped) {
        return health.unhealthy(ConditionType.BLOCKS_ADVANCING)
                .map(blocks -> blocks(health, blocks, stopped))
                .or(() -> health.unhealthy(ConditionType.PAYMENTS_FINAL).map(_ -> PAYMENTS_STOPPED))
                .or(() -> health.unhealthy(ConditionType.READY).map(Diagnosis::notReady))
                .or(() -> failedRollout(health))
                .or(() -> masternodesDown(health, stopped))
                .or(() -> ManualPause.of(health).map(pause -> pause.diagnosis(pending)))
                .or(() -> health.unhealthy(ConditionType.FAULT_TOLERANT).map(Diagnosis::intolerant))
                .or(() -> health.unhealthy(ConditionType.SEATED).map(Diagnosis::unseated))
                .or(() -> health.unhealthy(ConditionType.SCALED).map(_ -> NOT_SCALED))
                .orElse(OTHER);
    }

    private static Diagnosis intolerant(Condition tolerant) {
        return ConditionReason.VOTER_ABSTAINS.matches(tolerant) ? VOTER_ABSTAINS : NO_FAULT_TOLERANCE;
    }

    private static Diagnosis notReady(Condition ready) {
        return ConditionReason.NOT_OBSERVED.matches(ready) ? NOT_OBSERVED : NOT_READY;
    }

    private static Diagnosis blocks(HealthSummary health, Condition blocks, List<String> stopped) {
        if (ConditionReason.BOOTSTRAPPING.matches(blocks)) {
            return new Diagnosis("Waiting for the first block.", "");
        }
        int lacking = -health.beyondQuorum();
        if (lacking > 0 && stopped.size() >= lacking) {
            return new Diagnosis(
                    "The chain has halted, because %s stopped.".formatted(subject(stopped)),
                    "Start at least %s. Blocks resume automatically once a quorum is live."
                            .formatted(masternodes(lacking)));
        }
        if (lacking > 0
                && health.chain().stream()
                        .flatMap(chain -> chain.masternodes().stream())
                        .anyMatch(voter -> voter.abstains() != null)) {
            return new Diagnosis(
                    "The chain has halted, and voters with lost or repaired disks abstain.",
                    "The message below says what to do.");
        }
        if (ConditionStatus.UNKNOWN.matches(blocks)) {
            return new Diagnosis(
                    "No masternode answers, so the state of the chain is unknown.",
                    "Check that the masternodes run and that the operator can reach their RPC ports.");
        }
        return new Diagnosis(
                "The chain has halted.",
                lacking > 0
                        ? "Bring back at least %s. Blocks resume automatically once a quorum is live."
                                .formatted(masternodes(lacking))
                        : "A quorum is live but decides no block. Read the masternodes' logs, and check their clocks and disks.");
    }

    private static String masternodes(int count) {
        return count == 1 ? "one masternode" : count + " masternodes";
    }

    private static String subject(List<String> stopped) {
        return stopped.size() == 1 ? stopped.getFirst() + " is" : masternodes(stopped.size()) + " are";
    }

    private static Optional<Diagnosis> failedRollout(HealthSummary health) {
        Optional<Condition> incomplete = health.unhealthy(ConditionType.ROLLOUT_COMPLETE);
        String image = health.rollout().map(RolloutStatus::image).orElse("the new image");
        if (incomplete.filter(ConditionReason.ROLLED_BACK::matches).isPresent()) {
            String outcome = health.rollout().flatMap(Diagnosis::earlyEnd).orElse("failed and was rolled back");
            return Optional.of(
                    new Diagnosis(
                            "The rollout of %s %s.".formatted(image, outcome),
                            "Blocks and payments continue. Revert the change to the spec, or roll out a fixed one."));
        }
        return incomplete
                .flatMap(_ -> health.rollout().map(RolloutStatus::step))
                .filter(step -> step == RolloutStep.FAILED || step == RolloutStep.PAUSED)
                .map(_ ->
                        new Diagnosis(
                                "The rollout of %s failed.".formatted(image),
                                "Roll back, or change the spec to a fixed image. No other masternode is replaced until then."));
    }

    /** Describes the end of a rollout that no gate failed. */
    private static Optional<String> earlyEnd(RolloutStatus rollout) {
        if (rollout.abortedAt() != null) {
            return Optional.of("was aborted");
        }
        return Optional.ofNullable(rollout.preflight())
                .filter(preflight -> preflight.step() == PreflightStep.FAILED)
                .map(_ -> "failed its preflight, before any masternode restarted");
    }

    private static Optional<Diagnosis> masternodesDown(HealthSummary health, List<String> stopped) {
        boolean areAllStopped = !stopped.isEmpty() && stopped.containsAll(health.unready());
        return health.unhealthy(ConditionType.DEGRADED)
                .filter(ConditionReason.MASTERNODES_DOWN::matches)
                .map(_ ->
                        areAllStopped
                                ? new Diagnosis(
                                        "Blocks and payments continue, but %s stopped.".formatted(subject(stopped)),
                                        tolerance(health))
                                : new Diagnosis(
                                        "Blocks and payments continue, but masternodes are down.",
                                        "Bring them back. " + tolerance(health)));
    }

    private static Diagnosis unseated(Condition seated) {
        return new Diagnosis(
                "Blocks and payments continue, but masternodes of this network have no vote.",
                ConditionReason.ENDORSEMENT_MISSING.matches(seated)
                        ? "Send the command below to the other owners."
                        : "Standbys are seated automatically when their turn comes.");
    }
}
