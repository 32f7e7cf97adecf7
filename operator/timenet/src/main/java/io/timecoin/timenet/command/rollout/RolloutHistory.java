package io.timecoin.timenet.command.rollout;

import static java.util.Objects.requireNonNullElse;

import io.timecoin.cli.Table;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.platform.health.HealthSummary;
import io.timecoin.operator.rollout.text.MessageText;
import io.timecoin.timenet.output.ResourceText;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What {@code timenet history} prints. In its JSON, every field is always present; an unknown one is empty or 0.
 *
 * @param paused whether the spec pauses rollouts
 * @param stableRevision the revision of the last rollout that completed
 * @param rollouts the oldest first; the last may be in progress
 */
record RolloutHistory(String network, boolean paused, String stableRevision, List<Entry> rollouts) {
    private static final List<String> HEADER =
            List.of("REVISION", "IMAGE", "OUTCOME", "STARTED", "TOOK", "WAVES", "MISSED SLOTS", "REASON");

    /**
     * One rollout.
     *
     * @param outcome as in {@code status.history}, or {@code InProgress}
     * @param reason why it did not complete
     */
    record Entry(
            String revision,
            String image,
            String outcome,
            String reason,
            String startedAt,
            long seconds,
            int waves,
            long missedSlots) {
        static Entry of(RolloutRecord ended) {
            return new Entry(
                    ended.revision(),
                    ended.image(),
                    ResourceText.of(ended.outcome()),
                    requireNonNullElse(ended.reason(), ""),
                    Optional.ofNullable(ended.startedAt()).map(Entry::time).orElse(""),
                    Optional.ofNullable(ended.duration()).map(took -> took.duration().toSeconds()).orElse(0L),
                    ended.waves(),
                    ended.missedSlots());
        }

        static Entry of(RolloutStatus active, Instant now) {
            return new Entry(
                    active.revision(),
                    active.image(),
                    "InProgress",
                    requireNonNullElse(active.failure(), ""),
                    time(active.startedAt()),
                    Math.max(0, Duration.between(active.startedAt(), now).toSeconds()),
                    active.wave(),
                    active.missedSlots());
        }

        private static String time(Instant at) {
            return at.truncatedTo(ChronoUnit.SECONDS).toString();
        }

        List<String> row() {
            return List.of(
                    revision,
                    image,
                    outcome,
                    startedAt.isEmpty() ? "-" : startedAt,
                    MessageText.roughly(Duration.ofSeconds(seconds)),
                    Integer.toString(waves),
                    Long.toString(missedSlots),
                    reason.isEmpty() ? "-" : reason.replaceAll("\\s+", " "));
        }
    }

    RolloutHistory {
        rollouts = List.copyOf(rollouts);
    }

    static RolloutHistory of(String network, boolean paused, TimeNetworkStatus status, Instant now) {
        return new RolloutHistory(
                network,
                paused,
                Optional.ofNullable(status.stable()).map(StableRevision::revision).orElse(""),
                Stream.concat(
                                status.history().reversed().stream().map(Entry::of),
                                new HealthSummary(status).activeRollout().map(active -> Entry.of(active, now)).stream())
                        .toList());
    }

    Table table() {
        return new Table(HEADER, rollouts.stream().map(Entry::row).toList(), List.of("TOOK", "WAVES", "MISSED SLOTS"));
    }
}
