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
import io.timecoin.operator.rollout.network.NodeLiveness;
import io.timecoin.operator.rollout.network.RegistrationBlocker;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.AdmissionPolicy;
import io.timecoin.operator.rollout.reconcile.Departures;
import io.timecoin.operator.rollout.reconcile.QuorumBudget;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.text.MessageText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Evaluates the TimeNetwork conditions, with one method for each. */
final class ConditionEvaluator {
    private final ReconcileContext context;
    private final Network network;
    private final Conditions conditions;

    private ConditionEvaluator(ReconcileContext context, Conditions conditions) {
        this.context = context;
        this.network = context.network();
        this.conditions = conditions;
    }

    static List<Condition> evaluate(
            ReconcileContext context,
            Optional<ScalingStatus> scaling,
            ConnectionMatrix matrix,
            @Nullable Long generation) {
        Conditions conditions = new Conditions();
        ConditionEvaluator findings = new ConditionEvaluator(context, conditions);
        if (context.input().isHibernated()) {
            HibernationConditions.addForNetwork(context, conditions);
        } else {
            findings.ready();
            findings.handshakesHealthy(matrix);
            findings.blocksAdvancing();
            findings.paymentsFinal();
            findings.versionsMatch();
        }
        findings.rolloutComplete();
        findings.scaled(scaling);
        SeatConditions.addTo(conditions, context.network());
        HibernationConditions.addForMasternodes(context.hibernatedNodes(), conditions);
        findings.degraded();
        return conditions.list(context.input().previous(), generation, context.input().now());
    }

    private boolean isResuming() {
        return context.input().hibernation().isPresent() && !context.input().isHibernated();
    }

    private void ready() {
        String words = QuorumBudget.describe(network);
        if (network.lacksQuorum()) {
            ConditionReason reason = quorumReason();
            conditions.no(
                    ConditionType.READY,
                    reason,
                    reason == ConditionReason.QUORUM_LOST
                            ? QuorumBudget.describeWithAdvice(network)
                            : words);
        } else if (network.live() + network.terminatingSigners() >= network.quorum().votes()) {
            conditions.yes(ConditionType.READY, ConditionReason.AS_EXPECTED, words);
        } else {
            conditions.unknown(ConditionType.READY, ConditionReason.NO_ANSWER, words);
        }
    }

    private ConditionReason quorumReason() {
        if (isResuming()) {
            return ConditionReason.WAKING;
        }
        return context.stable().isEmpty()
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
                            .formatted(counted, MessageText.abbreviate(flapping));
            conditions.yes(type, ConditionReason.PEER_FLAPPING, who);
        } else if (matrix.isComplete()) {
            conditions.yes(type, ConditionReason.AS_EXPECTED, counted);
        } else if (network.head().isEmpty()) {
            conditions.unknown(type, ConditionReason.NO_ANSWER, "no masternode answers");
        } else if (matrix.missing().isEmpty()) {
            String duplicates = counted + ", " + matrix.counts().duplicate() + " of them twice";
            conditions.no(type, ConditionReason.CONNECTIONS_MISSING, duplicates);
        } else {
            String missing = counted + ", missing: " + MessageText.abbreviate(matrix.missing());
            conditions.no(type, ConditionReason.CONNECTIONS_MISSING, missing);
        }
    }

    /** The message omits the height of an advancing chain, or the condition would be rewritten for every block. */
    private void blocksAdvancing() {
        ConditionType type = ConditionType.BLOCKS_ADVANCING;
        List<String> silent = Members.silent(network, context.input().blockInterval());
        if (context.input().isHalted()) {
            ChainStatus chain = context.input().chain().status();
            String since = "height %d since %s".formatted(chain.height(), chain.advancedAt());
            conditions.no(type, ConditionReason.BLOCKS_STOPPED, since);
        } else if (network.head().isEmpty()) {
            conditions.unknown(type, ConditionReason.NO_ANSWER, "no masternode answers");
        } else if (network.lacksQuorum()) {
            conditions.no(type, quorumReason(), QuorumBudget.describe(network));
        } else if (network.height() == 0) {
            conditions.unknown(type, ConditionReason.BOOTSTRAPPING, "waiting for the first block");
        } else if (aheadOfClock().isPresent()) {
            conditions.no(type, ConditionReason.CHAIN_AHEAD_OF_CLOCK, aheadOfClock().get());
        } else if (!silent.isEmpty()) {
            String who =
                    "blocks are advancing, but these live masternodes sign none: "
                            + MessageText.abbreviate(silent);
            conditions.yes(type, ConditionReason.MEMBERS_SILENT, who);
        } else {
            conditions.yes(type, ConditionReason.AS_EXPECTED, "blocks are advancing");
        }
    }

    private Optional<String> aheadOfClock() {
        return context.input()
                .chain()
                .aheadOfClockUntil(context.input().blockInterval(), context.input().now())
                .map(slot ->
                        "the chain is ahead of the clock, so no block comes before %s; check the clocks of the hosts, and wait"
                                .formatted(slot.plus(context.input().blockInterval())));
    }

    private void paymentsFinal() {
        ConditionType type = ConditionType.PAYMENTS_FINAL;
        if (network.head().isEmpty()) {
            conditions.unknown(type, ConditionReason.NO_ANSWER, "no masternode answers");
        } else if (network.lacksQuorum()) {
            conditions.no(type, quorumReason(), QuorumBudget.describe(network));
        } else if (Members.lackApprovers(network)) {
            conditions.no(
                    type, ConditionReason.PAYMENTS_STOPPED, Members.describeApprovers(network));
        } else {
            conditions.yes(type, ConditionReason.AS_EXPECTED, "payments become final");
        }
    }

    private void versionsMatch() {
        ConditionType type = ConditionType.VERSIONS_MATCH;
        Map<String, List<String>> byVersion = new TreeMap<>();
        for (Masternode masternode : network.masternodes()) {
            network.statusOf(masternode)
                    .map(NodeStatus::version)
                    .ifPresent(version ->
                            byVersion
                                    .computeIfAbsent(version, _ -> new ArrayList<>())
                                    .add(masternode.name()));
        }
        List<String> foreign = versionMismatches();
        if (!foreign.isEmpty()) {
            conditions.no(type, ConditionReason.VERSION_SKEW, MessageText.abbreviate(foreign));
            return;
        }
        List<String> lines =
                byVersion.entrySet().stream()
                        .map(entry ->
                                entry.getKey() + " on " + MessageText.abbreviate(entry.getValue()))
                        .toList();
        switch (byVersion.size()) {
            case 0 -> conditions.unknown(type, ConditionReason.NO_ANSWER, "no masternode answers");
            case 1 -> conditions.yes(type, ConditionReason.AS_EXPECTED, lines.getFirst());
            default -> conditions.no(type, ConditionReason.VERSION_SKEW, String.join("; ", lines));
        }
    }

    /** Describes the masternodes whose reported version does not match the tag of their image. */
    private List<String> versionMismatches() {
        return network.masternodes().stream()
                .flatMap(masternode ->
                        imageOf(masternode).stream()
                                .flatMap(revision -> skew(masternode, revision).stream()))
                .toList();
    }

    private Optional<String> skew(Masternode masternode, Revision running) {
        return network.statusOf(masternode)
                .map(NodeStatus::version)
                .filter(version -> !running.mayReport(version))
                .map(version ->
                        "%s reports version %s and runs %s: the tag was moved, restart it or give the image a new tag"
                                .formatted(masternode.name(), version, running.image()));
    }

    private Optional<Revision> imageOf(Masternode masternode) {
        Optional<Revision> changing =
                context.rollout().map(now -> Revision.of(now.revision(), now.image()));
        return Stream.of(context.stable(), changing)
                .flatMap(Optional::stream)
                .filter(revision -> masternode.runs(revision.id()))
                .findFirst();
    }

    private void rolloutComplete() {
        ConditionType type = ConditionType.ROLLOUT_COMPLETE;
        Optional<RolloutStatus> standing = context.unresolvedRollout();
        if (standing.isPresent()) {
            RolloutStatus rollout = standing.get();
            conditions.no(type, reason(rollout), message(rollout));
        } else if (context.isRolloutDue() && context.input().hibernation().isPresent()) {
            String image =
                    context.input().desired().image() + " rolls out after the network resumes";
            conditions.no(type, ConditionReason.HIBERNATED, image);
        } else if (context.windowOpening().isPresent()) {
            String when =
                    "%s waits for rollout.window, which opens %s"
                            .formatted(
                                    context.input().desired().image(),
                                    context.windowOpening().get());
            conditions.no(type, ConditionReason.OUTSIDE_WINDOW, when);
        } else if (context.isRolloutDue()) {
            String plan =
                    MessageText.count(context.plan().size(), "wave")
                            + " pending until rollout.paused is unset";
            conditions.no(type, ConditionReason.PAUSED, plan);
        } else {
            String image = context.input().desired().image() + " on every masternode";
            conditions.yes(type, ConditionReason.AS_EXPECTED, image);
        }
    }

    private ConditionReason reason(RolloutStatus rollout) {
        return switch (rollout.step()) {
            case UPGRADING, FINAL_GATE, ROLLING_BACK, FINAL_GATE_OF_ROLLBACK ->
                    switch (context.waitReason()) {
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
        Optional<String> seating = SeatConditions.awaited(network);
        if (context.input().spec().deregistered()
                && (scaling.isEmpty() || Departures.refusal(context.input()).isPresent())) {
            DepartureConditions.addTo(conditions, context.input());
        } else if (scaling.isPresent()) {
            conditions.no(
                    ConditionType.SCALED,
                    scalingReason(scaling.get()),
                    Phases.summary(scaling.get()));
        } else if (differences.isEmpty() && seating.isPresent()) {
            conditions.no(ConditionType.SCALED, ConditionReason.SCALING, seating.get());
        } else if (differences.isEmpty()) {
            String members = MessageText.count(network.masternodes().size(), "masternode");
            conditions.yes(ConditionType.SCALED, ConditionReason.AS_EXPECTED, members);
        } else if (refusal().isPresent()) {
            conditions.no(
                    ConditionType.SCALED,
                    ConditionReason.ADMISSION_CLOSED,
                    MessageText.abbreviate(differences) + "; " + refusal().get());
        } else if (context.input().confirmationRequest().isPresent()) {
            conditions.no(
                    ConditionType.SCALED,
                    ConditionReason.UNCONFIRMED,
                    context.input().confirmationRequest().get());
        } else if (Departures.lacksSuccessor(context.input())) {
            conditions.no(
                    ConditionType.SCALED,
                    ConditionReason.LEAVE_REFUSED,
                    "%s; a chain needs %d voters, so add or endorse another first"
                            .formatted(MessageText.abbreviate(differences), Departures.MIN_VOTERS));
        } else {
            conditions.no(
                    ConditionType.SCALED,
                    ConditionReason.SCALING,
                    MessageText.abbreviate(differences));
        }
    }

    private ConditionReason scalingReason(ScalingStatus scaling) {
        boolean lacksCoins =
                context.input()
                        .registrations()
                        .blocker(scaling.masternode())
                        .filter(RegistrationBlocker::lacksCoins)
                        .isPresent();
        return lacksCoins && scaling.step() != ScalingStep.SYNCING
                ? ConditionReason.COLLATERAL_MISSING
                : ConditionReason.SCALING;
    }

    private List<String> differences() {
        return context.input().spec().masternodes().stream()
                .filter(pool -> size(pool) != pool.replicas())
                .map(pool ->
                        "pool %s has %s, the spec asks for %d"
                                .formatted(
                                        pool.name(),
                                        MessageText.count(size(pool), "masternode"),
                                        pool.replicas()))
                .toList();
    }

    private int size(MasternodePool pool) {
        return network.masternodes(one -> one.pool().equals(pool.name())).size();
    }

    /** Explains why the admission rule prevents a pool from reaching its replica count. */
    private Optional<String> refusal() {
        return context.input().spec().masternodes().stream()
                .filter(pool -> size(pool) != pool.replicas())
                .flatMap(pool ->
                        AdmissionPolicy.refusal(
                                context.input().spec().chain(),
                                pool.tier(),
                                size(pool) < pool.replicas())
                                .stream())
                .findFirst();
    }

    /** Returns the masternodes that the platform refuses to create, each with the platform's message. */
    private List<String> refused() {
        return context.input().roster().all().stream()
                .flatMap(one ->
                        one.container() instanceof ContainerState.Refused(String words)
                                ? Stream.of(one.name() + ": " + words)
                                : Stream.empty())
                .toList();
    }

    private void degraded() {
        ConditionType type = ConditionType.DEGRADED;
        Optional<RolloutStatus> stopped =
                context.unresolvedRollout()
                        .filter(rollout ->
                                reason(rollout) == ConditionReason.FAILED
                                        || reason(rollout) == ConditionReason.PAUSED);
        List<String> down =
                network.masternodes(one -> network.liveness(one) == NodeLiveness.DOWN).stream()
                        .map(Masternode::name)
                        .toList();
        if (stopped.isPresent()) {
            conditions.yes(type, reason(stopped.get()), message(stopped.get()));
        } else if (context.input().isHibernated()) {
            conditions.no(type, ConditionReason.HIBERNATED, "the network is hibernated");
        } else if (!refused().isEmpty()) {
            conditions.yes(type, ConditionReason.OBJECT_REFUSED, MessageText.abbreviate(refused()));
        } else if (isResuming()) {
            conditions.no(type, ConditionReason.WAKING, QuorumBudget.describe(network));
        } else if (context.active().isPresent() || context.stable().isEmpty()) {
            conditions.no(type, ConditionReason.IN_PROGRESS, "a rollout is in progress");
        } else if (network.lacksQuorum()) {
            conditions.yes(
                    type, ConditionReason.QUORUM_LOST, QuorumBudget.describeWithAdvice(network));
        } else if (context.input().isHalted()) {
            String height = "no block above height " + context.input().chain().status().height();
            conditions.yes(type, ConditionReason.BLOCKS_STOPPED, height);
        } else if (Members.lackApprovers(network)) {
            conditions.yes(
                    type, ConditionReason.PAYMENTS_STOPPED, Members.describeApprovers(network));
        } else if (aheadOfClock().isPresent()) {
            conditions.yes(type, ConditionReason.CHAIN_AHEAD_OF_CLOCK, aheadOfClock().get());
        } else if (!Members.halted(network).isEmpty()) {
            conditions.yes(
                    type,
                    ConditionReason.MASTERNODES_HALTED,
                    MessageText.abbreviate(Members.halted(network)));
        } else if (!down.isEmpty()) {
            conditions.yes(
                    type,
                    ConditionReason.MASTERNODES_DOWN,
                    "down: " + MessageText.abbreviate(down));
        } else {
            conditions.no(type, ConditionReason.AS_EXPECTED, "no manual action is needed");
        }
    }
}
