package io.timecoin.operator.platform.health;

import io.fabric8.kubernetes.api.model.Condition;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.ConnectionCounts;
import io.timecoin.crds.v1alpha1.status.GateStatus;
import io.timecoin.crds.v1alpha1.status.MemberStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.Preflight;
import io.timecoin.operator.rollout.gates.GateName;
import io.timecoin.operator.rollout.network.Builds;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.operator.rollout.reconcile.RolloutPhase;
import io.timecoin.operator.rollout.status.ConditionReason;
import io.timecoin.operator.rollout.status.ConditionStatus;
import io.timecoin.operator.rollout.status.ConditionType;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Separates the expected effects of a rollout in progress from faults. The conditions make no such distinction: a
 * restart turns {@code HandshakesHealthy} false as a crash does.
 */
public record RolloutProgress(TimeNetworkStatus status, RolloutStatus rollout, Stage stage) {
    /** Time for an image pull, a start and the handshakes. A longer restart is shown as a problem. */
    private static final Duration RESTART_TIME = Duration.ofMinutes(2);

    /** The gates that pass once a restart is over. */
    private static final List<GateName> RESTART_GATES = List.of(GateName.VERSION, GateName.HANDSHAKES, GateName.READY);

    /** The reasons of {@code RolloutComplete} that only report how far the rollout is. */
    private static final List<ConditionReason> PLANNED =
            List.of(
                    ConditionReason.IN_PROGRESS,
                    ConditionReason.SOAKING,
                    ConditionReason.AWAITING_PROMOTION,
                    ConditionReason.OUTSIDE_WINDOW);

    /** What a rollout in progress is doing. */
    public enum Stage {
        PREFLIGHT,
        UPGRADING,
        HELD,
        /** It returns to the stable revision on request. */
        ABORTING,
        /** It returns to the stable revision after a failure. */
        ROLLING_BACK
    }

    /** Returns the progress of the status's rollout; empty if there is none, or it has ended or failed. */
    static Optional<RolloutProgress> of(TimeNetworkStatus status) {
        return Optional.ofNullable(status.rollout())
                .flatMap(rollout -> stage(status, rollout).map(stage -> new RolloutProgress(status, rollout, stage)));
    }

    private static Optional<Stage> stage(TimeNetworkStatus status, RolloutStatus rollout) {
        return switch (rollout.step()) {
            case UPGRADING, FINAL_GATE ->
                    Preflight.running(status)
                            .map(_ -> Stage.PREFLIGHT)
                            .or(() -> Promotions.hold(rollout).map(_ -> Stage.HELD))
                            .or(() -> Optional.of(Stage.UPGRADING));
            case ROLLING_BACK, FINAL_GATE_OF_ROLLBACK ->
                    Optional.of(rollout.abortedAt() == null ? Stage.ROLLING_BACK : Stage.ABORTING);
            case PAUSED, COMPLETE, ROLLED_BACK, FAILED -> Optional.empty();
        };
    }

    /** Whether it returns to the stable revision, on request or after a failure. */
    public boolean isRollback() {
        return stage == Stage.ABORTING || stage == Stage.ROLLING_BACK;
    }

    /** Whether its waves continue during a pause, as those of a rollback on request do. */
    public boolean ignoresPause() {
        return stage == Stage.ABORTING && RolloutPhase.restartPreflight(rollout).isEmpty();
    }

    /** Whether it rolls out an image that ran before the current one first did, as a rollback after an upgrade does. */
    public boolean returnsToEarlierImage() {
        return !isRollback()
                && status.stable() != null
                && new ImageOrder(status).isEarlier(rollout.image(), status.stable().image());
    }

    /** Describes the wave and what it waits for; empty if {@code RolloutComplete} reports a problem instead. */
    public Optional<String> message() {
        return ConditionType.ROLLOUT_COMPLETE.findIn(status).filter(this::explains).map(Condition::getMessage);
    }

    /** Returns the masternodes that are expected to be down or unready, because their wave restarts them. */
    public List<String> restarting() {
        List<String> passed = rollout.gates().stream().filter(GateStatus::passed).map(GateStatus::name).toList();
        boolean isOver = RESTART_GATES.stream().map(GateName::text).allMatch(passed::contains);
        return isOver ? List.of() : recentWave();
    }

    /**
     * Whether the gates are still expected to wait for the wave. The status has no time of its own, so this turns false
     * with the first block after {@link #RESTART_TIME}.
     */
    public boolean isWaveRecent() {
        Optional<Instant> lastBlock = Optional.ofNullable(status.chain()).map(ChainStatus::advancedAt);
        // A masternode may delay its shutdown, so the restart begins when its connections end.
        Optional<Instant> connectionsChanged =
                ConditionType.HANDSHAKES_HEALTHY
                        .findIn(status)
                        .map(Condition::getLastTransitionTime)
                        .map(Instant::parse);
        Instant began =
                Stream.concat(Stream.ofNullable(rollout.waveStartedAt()), connectionsChanged.stream())
                        .max(Comparator.naturalOrder())
                        .orElse(rollout.startedAt());
        return stage != Stage.HELD && lastBlock.filter(began.plus(RESTART_TIME)::isBefore).isEmpty();
    }

    /** Whether an unhealthy condition reports nothing but an expected effect of the rollout. */
    boolean explains(Condition condition) {
        if (!ConditionStatus.FALSE.matches(condition)) {
            return false;
        }
        if (ConditionType.ROLLOUT_COMPLETE.matches(condition)) {
            return stage != Stage.ROLLING_BACK && PLANNED.stream().anyMatch(reason -> reason.matches(condition));
        }
        if (ConditionType.HANDSHAKES_HEALTHY.matches(condition)) {
            return lacksOnlyConnectionsOfWave();
        }
        return ConditionType.VERSIONS_MATCH.matches(condition) && differsOnlyByImage();
    }

    /** A masternode that was down before the rollout is not down because of it. */
    private List<String> recentWave() {
        return isWaveRecent()
                ? rollout.upgrading().stream().filter(name -> !rollout.excused().contains(name)).toList()
                : List.of();
    }

    private boolean lacksOnlyConnectionsOfWave() {
        ConnectionCounts counts = status.connections();
        List<String> wave = recentWave();
        return counts != null
                && counts.duplicate() == 0
                && !counts.missing().isEmpty()
                && counts.missing().stream()
                        .allMatch(pair -> Stream.of(pair.split(" with ", -1)).anyMatch(wave::contains));
    }

    private boolean differsOnlyByImage() {
        List<Build> builds = status.members().stream().flatMap(this::build).toList();
        return builds.stream()
                .allMatch(one ->
                        one.revision().mayReport(one.version()) && builds.stream().noneMatch(one::conflictsWith));
    }

    /** Empty if the masternode does not answer, or runs a superseded revision, whose image is unknown. */
    private Stream<Build> build(MemberStatus member) {
        String version = member.version();
        if (version == null) {
            return Stream.empty();
        }
        return Stream.concat(
                        Stream.of(Revision.of(rollout.revision(), rollout.image())),
                        Stream.ofNullable(status.stable())
                                .map(stable -> Revision.of(stable.revision(), stable.image())))
                .filter(revision -> revision.id().equals(member.revision()))
                .map(revision -> new Build(revision, version, member.commit()));
    }

    /** What a masternode on a revision reports. */
    private record Build(Revision revision, String version, @Nullable String commit) {
        boolean conflictsWith(Build other) {
            boolean commitsDiffer = commit != null && other.commit != null && Builds.differ(commit, other.commit);
            return revision.image().equals(other.revision.image()) && (commitsDiffer || !version.equals(other.version));
        }
    }
}
