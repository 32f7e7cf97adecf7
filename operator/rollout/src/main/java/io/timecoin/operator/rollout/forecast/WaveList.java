package io.timecoin.operator.rollout.forecast;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.MasternodeCounts;
import io.timecoin.crds.v1alpha1.status.MemberStatus;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.network.Revision;
import io.timecoin.operator.rollout.plan.Planner;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.reconcile.Promotions;
import io.timecoin.operator.rollout.reconcile.ReconcileContext;
import io.timecoin.operator.rollout.reconcile.ReconcileInput;
import io.timecoin.operator.rollout.reconcile.RolloutEvent;
import io.timecoin.operator.rollout.reconcile.RolloutPhase;
import io.timecoin.operator.rollout.reconcile.Scopes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lists the waves of a rollout or rollback for a client that has only the resource and its events. The status names
 * only the current wave. So those that have passed come from their events, and those to come from a {@link
 * StoredObservation}, which knows no zones.
 *
 * @param isPending whether the waves are those of a change that has not begun, because it is paused or waits for its
 *     window
 * @param waves in their order; none if no rollout is in progress or pending
 */
public record WaveList(boolean isPending, List<Entry> waves) {
    /** The message of {@link EventReason#WAVE_STARTED}. */
    private static final Pattern STARTED =
            Pattern.compile("wave (\\d{1,9}) of \\d+: (.+?)(?: and (\\d{1,9}) more)? to ");

    /** The events after which waves are numbered from 1 again. */
    private static final Set<EventReason> NEW_NUMBERS =
            Set.of(EventReason.ROLLOUT_STARTED, EventReason.ROLLOUT_FAILED, EventReason.ROLLOUT_ABORTED);

    public WaveList {
        waves = List.copyOf(waves);
    }

    /** How far a wave is. The canaries of a hold are still the current wave. */
    public enum State {
        PASSED,
        CURRENT,
        TO_COME
    }

    /**
     * One wave.
     *
     * @param number from 1
     * @param masternodes none if the wave has passed and its event has expired
     * @param unnamed how many further masternodes a wave has passed with, which its event only counts
     */
    public record Entry(int number, State state, List<String> masternodes, int unnamed) {
        public Entry {
            masternodes = List.copyOf(masternodes);
        }
    }

    /**
     * Lists the waves of a network.
     *
     * @param network the resource, with its status
     * @param events the events that the platform still has, oldest first
     */
    public static WaveList of(TimeNetwork network, List<RolloutEvent> events, Instant now) {
        TimeNetworkStatus status =
                Objects.requireNonNullElseGet(network.getStatus(), () -> TimeNetworkStatus.builder().build());
        String desired = Revision.of(network.getSpec()).id();
        return Optional.ofNullable(status.rollout())
                .filter(RolloutPhase::isActive)
                .filter(rollout -> rollout.revision().equals(desired) || status.plan().isEmpty())
                .map(rollout -> inProgress(rollout, started(events), toCome(network, rollout, now)))
                .orElseGet(() -> pending(status));
    }

    private static WaveList pending(TimeNetworkStatus status) {
        return new WaveList(
                !status.plan().isEmpty(),
                status.plan().stream()
                        .map(wave -> new Entry(wave.wave(), State.TO_COME, wave.masternodes(), 0))
                        .toList());
    }

    private static WaveList inProgress(RolloutStatus rollout, Map<Integer, Entry> started, List<List<String>> toCome) {
        List<String> current = current(rollout, started);
        Set<String> later = new HashSet<>(current);
        toCome.forEach(later::addAll);

        List<Entry> waves = new ArrayList<>();
        for (int number = rollout.wave() - (current.isEmpty() ? 0 : 1); number > 0; number--) {
            Entry passed = started.getOrDefault(number, new Entry(number, State.PASSED, List.of(), 0));
            // A wave may have left some of its masternodes to a later one.
            List<String> names = without(passed.masternodes(), later);
            later.addAll(names);
            waves.addFirst(new Entry(number, State.PASSED, names, passed.unnamed()));
        }
        if (!current.isEmpty()) {
            waves.add(new Entry(rollout.wave(), State.CURRENT, current, 0));
        }
        toCome.forEach(names -> waves.add(new Entry(waves.size() + 1, State.TO_COME, names, 0)));
        return new WaveList(false, waves);
    }

    /** During a hold, the status lists the canaries of all waves as the current ones. */
    private static List<String> current(RolloutStatus rollout, Map<Integer, Entry> started) {
        if (rollout.wave() == 0) {
            return List.of();
        }
        Set<String> earlier = new HashSet<>();
        if (Promotions.hold(rollout).isPresent()) {
            started.values().stream()
                    .filter(wave -> wave.number() < rollout.wave())
                    .forEach(wave -> earlier.addAll(wave.masternodes()));
        }
        List<String> own = without(rollout.upgrading(), earlier);
        return own.isEmpty() ? rollout.upgrading() : own;
    }

    /** Returns the waves that the events of the latest rollout or rollback name, by their numbers. */
    private static Map<Integer, Entry> started(List<RolloutEvent> events) {
        Map<Integer, Entry> waves = new HashMap<>();
        for (RolloutEvent event : events) {
            Matcher found = STARTED.matcher(event.message());
            if (NEW_NUMBERS.contains(event.reason())) {
                waves.clear();
            } else if (event.reason() == EventReason.WAVE_STARTED && found.find()) {
                int number = Integer.parseInt(found.group(1));
                int unnamed = Integer.parseInt(Objects.requireNonNullElse(found.group(3), "0"));
                List<String> names = List.of(found.group(2).split(", ", -1));
                waves.put(number, new Entry(number, State.PASSED, names, unnamed));
            }
        }
        return waves;
    }

    /** Plans as the operator will once the current wave has passed. */
    private static List<List<String>> toCome(TimeNetwork network, RolloutStatus rollout, Instant now) {
        TimeNetwork later = new TimeNetwork();
        later.setMetadata(network.getMetadata());
        later.setSpec(network.getSpec());
        later.setStatus(afterWave(network.getStatus(), rollout));
        ReconcileContext context =
                new ReconcileContext(
                        ReconcileInput.of(later, StoredObservation.of(later, later, now), later.getStatus(), now));
        return Planner.plan(context.network(), Scopes.current(context), context.limits()).stream()
                .filter(wave -> !wave.isEmpty())
                .toList();
    }

    /** Returns the status in which the masternodes of the current wave are ready on their new revision. */
    private static TimeNetworkStatus afterWave(TimeNetworkStatus status, RolloutStatus rollout) {
        String target =
                RolloutPhase.of(rollout) instanceof RolloutPhase.RollingBack && status.stable() != null
                        ? status.stable().revision()
                        : rollout.revision();
        List<MemberStatus> members =
                status.members().stream()
                        .map(one -> rollout.upgrading().contains(one.pod()) ? readyOn(target, one) : one)
                        .toList();
        int returned = countReady(members) - countReady(status.members());
        return status.toBuilder()
                .members(members)
                .masternodes(
                        Optional.ofNullable(status.masternodes())
                                .map(counts -> withMoreReady(counts, returned))
                                .orElse(null))
                .build();
    }

    private static MemberStatus readyOn(String revision, MemberStatus member) {
        return new MemberStatus(
                member.pod(),
                member.pool(),
                member.tier(),
                member.nodeId(),
                null,
                revision,
                true,
                member.height(),
                member.peers(),
                null,
                member.lastSigned(),
                null,
                null,
                null);
    }

    private static int countReady(List<MemberStatus> members) {
        return (int) members.stream().filter(MemberStatus::ready).count();
    }

    /** The status of a large network only counts its healthy masternodes. */
    private static MasternodeCounts withMoreReady(MasternodeCounts counts, int more) {
        return new MasternodeCounts(
                counts.desired(), counts.ready() + more, counts.live(), counts.active(), counts.upgraded(), null);
    }

    private static List<String> without(List<String> names, Set<String> others) {
        return names.stream().filter(name -> !others.contains(name)).toList();
    }
}
