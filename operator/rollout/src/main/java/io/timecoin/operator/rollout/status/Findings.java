package io.timecoin.operator.rollout.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.spec.MasternodePool;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.ScalingStatus;
import io.timecoin.crds.v1alpha1.status.ScalingStep;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.network.ContainerState;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.network.Obstacle;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.network.Standing;
import io.timecoin.operator.rollout.pass.Admittance;
import io.timecoin.operator.rollout.pass.Budget;
import io.timecoin.operator.rollout.pass.Departures;
import io.timecoin.operator.rollout.pass.RolloutPass;
import io.timecoin.operator.rollout.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Evaluates the TimeNetwork conditions, with one method for each. */
final class Findings {
    private final RolloutPass pass;
    private final Network network;
    private final Conditions conditions;

    private Findings(RolloutPass pass, Conditions conditions) {
        this.pass = pass;
        this.network = pass.network();
        this.conditions = conditions;
    }

    static List<Condition> of(
            RolloutPass pass,
            Optional<ScalingStatus> scaling,
            ConnectionMatrix matrix,
            @Nullable Long generation) {
        Conditions conditions = new Conditions();
        Findings findings = new Findings(pass, conditions);
        if (pass.input().isAsleep()) {
            SleepFindings.ofNetwork(pass, conditions);
        } else {
            findings.ready();
            findings.handshakesHealthy(matrix);
            findings.blocksAdvancing();
            findings.paymentsFinal();
            findings.versionsMatch();
        }
        findings.rolloutComplete();
        findings.scaled(scaling);
        SeatFindings.addTo(conditions, pass.network());
        SleepFindings.ofMasternodes(pass.sleepers(), conditions);
        findings.degraded();
        return conditions.list(pass.input().previous(), generation, pass.input().now());
    }

    private boolean isWaking() {
        return pass.input().hibernation().isPresent() && !pass.input().isAsleep();
    }

    private void ready() {
        String words = Budget.words(network);
        if (network.lacksQuorum()) {
            ConditionReason reason = quorumReason();
            conditions.no(
                    ConditionType.READY,
                    reason,
                    reason == ConditionReason.QUORUM_LOST ? Budget.advice(network) : words);
        } else if (network.live() + network.leaving() >= network.quorum().votes()) {
            conditions.yes(ConditionType.READY, ConditionReason.AS_EXPECTED, words);
        } else {
            conditions.unknown(ConditionType.READY, ConditionReason.NO_ANSWER, words);
        }
    }

    private ConditionReason quorumReason() {
        if (isWaking()) {
            return ConditionReason.WAKING;
        }
        return pass.stable().isEmpty()
                ? ConditionReason.BOOTSTRAPPING
                : ConditionReason.QUORUM_LOST;
    }

    private void handshakesHealthy(ConnectionMatrix matrix) {
        ConditionType type = ConditionType.HANDSHAKES_HEALTHY;
        String counted = matrix.counts().summary() + " connections";
        List<String> flapping = Members.flapping(network);
        if (matrix.isComplete() && !flapping.isEmpty()) {
            String who =
                    "%s, but those with %s keep dropping within a minute; a reference node accepts only one per IP address"
                            .formatted(counted, Words.few(flapping));
            conditions.yes(type, ConditionReason.PEER_FLAPPING, who);
        } else if (matrix.isComplete()) {
            conditions.yes(type, ConditionReason.AS_EXPECTED, counted);
        } else if (network.head().isEmpty()) {
            conditions.unknown(type, ConditionReason.NO_ANSWER, "no masternode answers");
        } else if (matrix.missing().isEmpty()) {
            String duplicates = counted + ", " + matrix.counts().duplicate() + " of them twice";
            conditions.no(type, ConditionReason.CONNECTIONS_MISSING, duplicates);
        } else {
            String missing = counted + ", missing: " + Words.few(matrix.missing());
            conditions.no(type, ConditionReason.CONNECTIONS_MISSING, missing);
        }
    }

    /** The message omits the height of an advancing chain, or the condition would be rewritten for every block. */
    private void blocksAdvancing() {
        ConditionType type = ConditionType.BLOCKS_ADVANCING;
        List<String> silent = Members.silent(network, pass.input().blockInterval());
        if (pass.input().isHalted()) {
            ChainStatus chain = pass.input().chain().status();
            String since = "height %d since %s".formatted(chain.height(), chain.advancedAt());
            conditions.no(type, ConditionReason.BLOCKS_STOPPED, since);
        } else if (network.head().isEmpty()) {
            conditions.unknown(type, ConditionReason.NO_ANSWER, "no masternode answers");
        } else if (network.lacksQuorum()) {
            conditions.no(type, quorumReason(), Budget.words(network));
        } else if (network.height() == 0) {
            conditions.unknown(type, ConditionReason.BOOTSTRAPPING, "waiting for the first block");
        } else if (aheadOfClock().isPresent()) {
            conditions.no(type, ConditionReason.CHAIN_AHEAD_OF_CLOCK, aheadOfClock().get());
        } else if (!silent.isEmpty()) {
            String who =
                    "blocks are advancing, but these live masternodes sign none: "
                            + Words.few(silent);
            conditions.yes(type, ConditionReason.MEMBERS_SILENT, who);
        } else {
            conditions.yes(type, ConditionReason.AS_EXPECTED, "blocks are advancing");
        }
    }

    private Optional<String> aheadOfClock() {
        return pass.input()
                .chain()
                .aheadOfClockUntil(pass.input().blockInterval(), pass.input().now())
                .map(slot ->
                        "the chain is ahead of the clock, so no block comes before %s; check the clocks of the hosts, and wait"
                                .formatted(slot.plus(pass.input().blockInterval())));
    }

    private void paymentsFinal() {
        ConditionType type = ConditionType.PAYMENTS_FINAL;
        if (network.head().isEmpty()) {
            conditions.unknown(type, ConditionReason.NO_ANSWER, "no masternode answers");
        } else if (network.lacksQuorum()) {
            conditions.no(type, quorumReason(), Budget.words(network));
        } else if (Members.lackApprovers(network)) {
            conditions.no(type, ConditionReason.PAYMENTS_STOPPED, Members.approvers(network));
        } else {
            conditions.yes(type, ConditionReason.AS_EXPECTED, "payments become final");
        }
    }

    private void versionsMatch() {
        ConditionType type = ConditionType.VERSIONS_MATCH;
        Map<String, List<String>> byVersion = new TreeMap<>();
        for (Masternode masternode : network.masternodes()) {
            network.answer(masternode)
                    .map(NodeStatus::version)
                    .ifPresent(version ->
                            byVersion
                                    .computeIfAbsent(version, _ -> new ArrayList<>())
                                    .add(masternode.name()));
        }
        List<String> foreign = ofAnotherImage();
        if (!foreign.isEmpty()) {
            conditions.no(type, ConditionReason.VERSION_SKEW, Words.few(foreign));
            return;
        }
        List<String> lines =
                byVersion.entrySet().stream()
                        .map(entry -> entry.getKey() + " on " + Words.few(entry.getValue()))
                        .toList();
        switch (byVersion.size()) {
            case 0 -> conditions.unknown(type, ConditionReason.NO_ANSWER, "no masternode answers");
            case 1 -> conditions.yes(type, ConditionReason.AS_EXPECTED, lines.getFirst());
            default -> conditions.no(type, ConditionReason.VERSION_SKEW, String.join("; ", lines));
        }
    }

    /** Describes the masternodes whose reported version does not match the tag of their image. */
    private List<String> ofAnotherImage() {
        return network.masternodes().stream()
                .flatMap(masternode ->
                        imageOf(masternode).stream()
                                .flatMap(revision -> skew(masternode, revision).stream()))
                .toList();
    }

    private Optional<String> skew(Masternode masternode, Revision running) {
        return network.answer(masternode)
                .map(NodeStatus::version)
                .filter(version -> !running.mayReport(version))
                .map(version ->
                        "%s reports version %s and runs %s: the tag was moved, restart it or give the image a new tag"
                                .formatted(masternode.name(), version, running.image()));
    }

    private Optional<Revision> imageOf(Masternode masternode) {
        Optional<Revision> changing =
                pass.rollout().map(now -> Revision.of(now.revision(), now.image()));
        return Stream.of(pass.stable(), changing)
                .flatMap(Optional::stream)
                .filter(revision -> masternode.runs(revision.id()))
                .findFirst();
    }

    private void rolloutComplete() {
        ConditionType type = ConditionType.ROLLOUT_COMPLETE;
        Optional<RolloutStatus> standing = pass.standing();
        if (standing.isPresent()) {
            RolloutStatus rollout = standing.get();
            conditions.no(type, reason(rollout), message(rollout));
        } else if (pass.isRolloutDue() && pass.input().hibernation().isPresent()) {
            String image = pass.input().desired().image() + " rolls out after the network resumes";
            conditions.no(type, ConditionReason.HIBERNATED, image);
        } else if (pass.opening().isPresent()) {
            String when =
                    "%s waits for rollout.window, which opens %s"
                            .formatted(pass.input().desired().image(), pass.opening().get());
            conditions.no(type, ConditionReason.OUTSIDE_WINDOW, when);
        } else if (pass.isRolloutDue()) {
            String plan =
                    Words.count(pass.plan().size(), "wave")
                            + " pending until rollout.paused is unset";
            conditions.no(type, ConditionReason.PAUSED, plan);
        } else {
            String image = pass.input().desired().image() + " on every masternode";
            conditions.yes(type, ConditionReason.AS_EXPECTED, image);
        }
    }

    private ConditionReason reason(RolloutStatus rollout) {
        return switch (rollout.step()) {
            case UPGRADING, FINAL_GATE, ROLLING_BACK, FINAL_GATE_OF_ROLLBACK ->
                    switch (pass.waitReason()) {
                        case IN_PROGRESS -> ConditionReason.IN_PROGRESS;
                        case OUTSIDE_WINDOW -> ConditionReason.OUTSIDE_WINDOW;
                        case SOAKING -> ConditionReason.SOAKING;
                        case AWAITING_PROMOTION -> ConditionReason.AWAITING_PROMOTION;
                        case MASTERNODES_DOWN -> ConditionReason.MASTERNODES_DOWN;
                        case QUORUM_LOST -> ConditionReason.QUORUM_LOST;
                        case NOT_A_MASTERNODE -> ConditionReason.NOT_A_MASTERNODE;
                    };
            case PAUSED -> ConditionReason.PAUSED;
            case COMPLETE -> ConditionReason.AS_EXPECTED;
            case ROLLED_BACK -> ConditionReason.ROLLED_BACK;
            case FAILED -> ConditionReason.FAILED;
        };
    }

    private static String message(RolloutStatus rollout) {
        String failure = Objects.requireNonNullElse(rollout.failure(), "");
        return switch (rollout.step()) {
            case UPGRADING, FINAL_GATE -> Phases.summary(rollout) + ": " + waitingFor(rollout);
            case ROLLING_BACK, FINAL_GATE_OF_ROLLBACK ->
                    "%s: %s; %s failed: %s"
                            .formatted(
                                    Phases.summary(rollout),
                                    waitingFor(rollout),
                                    rollout.image(),
                                    failure);
            case PAUSED, FAILED ->
                    "%s failed: %s; change the spec, or set rollout.restartAt to retry"
                            .formatted(rollout.image(), failure);
            case ROLLED_BACK, COMPLETE -> rollout.image() + " failed: " + failure;
        };
    }

    private static String waitingFor(RolloutStatus rollout) {
        return Objects.requireNonNullElse(rollout.waitingFor(), "");
    }

    private void scaled(Optional<ScalingStatus> scaling) {
        List<String> differences = differences();
        Optional<String> seating = SeatFindings.awaited(network);
        if (pass.input().spec().deregistered()
                && (scaling.isEmpty() || Departures.refusal(pass.input()).isPresent())) {
            DepartureFindings.addTo(conditions, pass.input());
        } else if (scaling.isPresent()) {
            conditions.no(
                    ConditionType.SCALED,
                    scalingReason(scaling.get()),
                    Phases.summary(scaling.get()));
        } else if (differences.isEmpty() && seating.isPresent()) {
            conditions.no(ConditionType.SCALED, ConditionReason.SCALING, seating.get());
        } else if (differences.isEmpty()) {
            String members = Words.count(network.masternodes().size(), "masternode");
            conditions.yes(ConditionType.SCALED, ConditionReason.AS_EXPECTED, members);
        } else if (refusal().isPresent()) {
            conditions.no(
                    ConditionType.SCALED,
                    ConditionReason.ADMISSION_CLOSED,
                    Words.few(differences) + "; " + refusal().get());
        } else if (pass.input().question().isPresent()) {
            conditions.no(
                    ConditionType.SCALED,
                    ConditionReason.UNCONFIRMED,
                    pass.input().question().get());
        } else if (Departures.lacksSuccessor(pass.input())) {
            conditions.no(
                    ConditionType.SCALED,
                    ConditionReason.LEAVE_REFUSED,
                    "%s; a chain needs %d voters, so add or endorse another first"
                            .formatted(Words.few(differences), Departures.LEAST_VOTERS));
        } else {
            conditions.no(ConditionType.SCALED, ConditionReason.SCALING, Words.few(differences));
        }
    }

    private ConditionReason scalingReason(ScalingStatus scaling) {
        boolean lacksCoins =
                pass.input()
                        .enrolment()
                        .obstacle(scaling.masternode())
                        .filter(Obstacle::lacksCoins)
                        .isPresent();
        return lacksCoins && scaling.step() != ScalingStep.SYNCING
                ? ConditionReason.COLLATERAL_MISSING
                : ConditionReason.SCALING;
    }

    private List<String> differences() {
        return pass.input().spec().masternodes().stream()
                .filter(pool -> size(pool) != pool.replicas())
                .map(pool ->
                        "pool %s has %s, the spec asks for %d"
                                .formatted(
                                        pool.name(),
                                        Words.count(size(pool), "masternode"),
                                        pool.replicas()))
                .toList();
    }

    private int size(MasternodePool pool) {
        return network.masternodes(one -> one.pool().equals(pool.name())).size();
    }

    /** Explains why the admission rule prevents a pool from reaching its replica count. */
    private Optional<String> refusal() {
        return pass.input().spec().masternodes().stream()
                .filter(pool -> size(pool) != pool.replicas())
                .flatMap(pool ->
                        Admittance.refusal(
                                pass.input().spec().chain(),
                                pool.tier(),
                                size(pool) < pool.replicas())
                                .stream())
                .findFirst();
    }

    /** Returns the masternodes that the platform refuses to create, each with the platform's message. */
    private List<String> refused() {
        return pass.input().roster().all().stream()
                .flatMap(one ->
                        one.container() instanceof ContainerState.Refused(String words)
                                ? Stream.of(one.name() + ": " + words)
                                : Stream.empty())
                .toList();
    }

    private void degraded() {
        ConditionType type = ConditionType.DEGRADED;
        Optional<RolloutStatus> stopped =
                pass.standing()
                        .filter(rollout ->
                                reason(rollout) == ConditionReason.FAILED
                                        || reason(rollout) == ConditionReason.PAUSED);
        List<String> down =
                network.masternodes(one -> network.standing(one) == Standing.DOWN).stream()
                        .map(Masternode::name)
                        .toList();
        if (stopped.isPresent()) {
            conditions.yes(type, reason(stopped.get()), message(stopped.get()));
        } else if (pass.input().isAsleep()) {
            conditions.no(type, ConditionReason.HIBERNATED, "the network is hibernated");
        } else if (!refused().isEmpty()) {
            conditions.yes(type, ConditionReason.OBJECT_REFUSED, Words.few(refused()));
        } else if (isWaking()) {
            conditions.no(type, ConditionReason.WAKING, Budget.words(network));
        } else if (pass.active().isPresent() || pass.stable().isEmpty()) {
            conditions.no(type, ConditionReason.IN_PROGRESS, "a rollout is in progress");
        } else if (network.lacksQuorum()) {
            conditions.yes(type, ConditionReason.QUORUM_LOST, Budget.advice(network));
        } else if (pass.input().isHalted()) {
            String height = "no block above height " + pass.input().chain().status().height();
            conditions.yes(type, ConditionReason.BLOCKS_STOPPED, height);
        } else if (Members.lackApprovers(network)) {
            conditions.yes(type, ConditionReason.PAYMENTS_STOPPED, Members.approvers(network));
        } else if (aheadOfClock().isPresent()) {
            conditions.yes(type, ConditionReason.CHAIN_AHEAD_OF_CLOCK, aheadOfClock().get());
        } else if (!Members.halted(network).isEmpty()) {
            conditions.yes(
                    type, ConditionReason.MASTERNODES_HALTED, Words.few(Members.halted(network)));
        } else if (!down.isEmpty()) {
            conditions.yes(type, ConditionReason.MASTERNODES_DOWN, "down: " + Words.few(down));
        } else {
            conditions.no(type, ConditionReason.AS_EXPECTED, "no manual action is needed");
        }
    }
}
