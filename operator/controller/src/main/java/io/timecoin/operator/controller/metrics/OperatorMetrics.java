package io.timecoin.operator.controller.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.MasternodeCounts;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.RolloutStatus;
import io.timecoin.crds.v1alpha1.status.SeatsStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.Decision;
import io.timecoin.operator.rollout.gates.GateReport;
import io.timecoin.operator.rollout.gates.Verdict;
import io.timecoin.operator.rollout.reconcile.EventReason;
import io.timecoin.operator.rollout.reconcile.Hibernation;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;

/**
 * Exports the operator's decisions and observations, labelled by namespace and network. The registry lives as long as
 * the process; a network's series are removed when it is deleted.
 */
public final class OperatorMetrics {
    /** Name of the reconcile timer; its label is the outcome. */
    public static final String RECONCILE_TIMER = "time.operator.passes";

    private static final String LAST_BACKUP = "time.operator.backup.last.success.timestamp.seconds";

    private final MeterRegistry registry;
    private final ConditionMetrics conditions;
    private final Map<Tags, Instant> lastBackups = new ConcurrentHashMap<>();
    private final Map<Tags, TimeNetworkStatus> shown = new ConcurrentHashMap<>();

    public OperatorMetrics(MeterRegistry registry) {
        this.registry = registry;
        this.conditions = new ConditionMetrics(registry);
    }

    /** Records the duration and outcome of a reconcile. */
    void recordReconcile(Timer.Sample pass, boolean succeeded) {
        pass.stop(
                Timer.builder(RECONCILE_TIMER)
                        .description("Duration of reconciles, by outcome")
                        .tag("outcome", succeeded ? "success" : "failure")
                        .register(registry));
    }

    Timer.Sample start() {
        return Timer.start(registry);
    }

    /** Records a decision, once its status is stored. */
    public void record(
            TimeNetwork network, TimeNetworkStatus previous, Decision decision, Instant now) {
        Tags tags = tags(network.getMetadata().getNamespace(), network.getMetadata().getName());
        decision.events()
                .forEach(event ->
                        count(
                                "time.operator.events",
                                "Decisions emitted as events, by reason",
                                tags.and("reason", event.reason().text())));
        decision.gates().ifPresent(gates -> countGates(gates, tags));
        countEnd(previous, decision, tags);
        timeWave(previous, decision, tags, now);
    }

    /** Exports the latest status of a network, whether or not it can be stored. */
    public void export(TimeNetwork network, TimeNetworkStatus status) {
        Tags tags = tags(network.getMetadata().getNamespace(), network.getMetadata().getName());
        conditions.export(tags, status.conditions());
        if (shown.put(tags, status) == null) {
            export(tags);
        }
    }

    /** Exports when the newest backup of a network was completed; without one the metric is absent. */
    public void exportLastBackup(TimeNetwork network, Optional<Instant> completed) {
        Tags tags = tags(network.getMetadata().getNamespace(), network.getMetadata().getName());
        if (completed.isPresent()) {
            lastBackups.put(tags, completed.get());
            Gauge.builder(
                            LAST_BACKUP,
                            () -> lastBackups.getOrDefault(tags, Instant.EPOCH).getEpochSecond())
                    .description("Unix time at which the newest scheduled backup was completed")
                    .tags(tags)
                    .register(registry);
        } else if (lastBackups.remove(tags) != null) {
            registry.find(LAST_BACKUP).tags(tags).meters().forEach(registry::remove);
        }
    }

    /** Removes all series of a deleted network. */
    public void remove(String namespace, String name) {
        Tags tags = tags(namespace, name);
        shown.remove(tags);
        conditions.remove(tags);
        lastBackups.remove(tags);
        List<Meter> ofNetwork =
                registry.getMeters().stream()
                        .filter(meter ->
                                meter.getId().getTags().containsAll(tags.stream().toList()))
                        .toList();
        ofNetwork.forEach(registry::remove);
    }

    private void countGates(GateReport gates, Tags tags) {
        gates.verdicts()
                .forEach((gate, verdict) ->
                        count(
                                "time.operator.gate.results",
                                "Gate evaluations, by gate and result",
                                tags.and("gate", gate.text(), "result", labelValue(verdict))));
    }

    private void countEnd(TimeNetworkStatus previous, Decision decision, Tags tags) {
        Optional<RolloutRecord> last = decision.status().history().stream().findFirst();
        if (last.isPresent() && !last.equals(previous.history().stream().findFirst())) {
            count(
                    "time.operator.rollouts",
                    "Rollouts that ended, by outcome",
                    tags.and("outcome", last.get().outcome().name().toLowerCase(Locale.ROOT)));
        }
    }

    private void timeWave(TimeNetworkStatus previous, Decision decision, Tags tags, Instant now) {
        boolean passed =
                decision.events().stream()
                        .anyMatch(event -> event.reason() == EventReason.WAVE_PASSED);
        Optional<Instant> began =
                Optional.ofNullable(previous.rollout()).map(RolloutStatus::waveStartedAt);
        if (passed && began.isPresent()) {
            Timer.builder("time.operator.wave")
                    .description("Duration of successful waves")
                    .tags(tags)
                    .register(registry)
                    .record(Duration.between(began.get(), now));
        }
    }

    private void export(Tags tags) {
        Map<String, ToIntFunction<MasternodeCounts>> states = new LinkedHashMap<>();
        states.put("ready", MasternodeCounts::ready);
        states.put("live", MasternodeCounts::live);
        states.put("active", MasternodeCounts::active);
        states.put("upgraded", MasternodeCounts::upgraded);
        states.forEach((state, count) ->
                Gauge.builder("time.operator.masternodes", () -> masternodes(tags, count))
                        .description("Masternodes by state")
                        .tags(tags.and("state", state))
                        .register(registry));
        Gauge.builder("time.operator.masternodes", () -> desired(tags))
                .description("Masternodes by state")
                .tags(tags.and("state", "desired"))
                .register(registry);
        Map<String, ToIntFunction<ChainStatus>> ofChain = new LinkedHashMap<>();
        ofChain.put("counted", ChainStatus::members);
        ofChain.put("live", ChainStatus::live);
        ofChain.put("outdated", ChainStatus::outdated);
        ofChain.put("waiting_to_stop", OperatorMetrics::waitingToStop);
        ofChain.put("standby", ofSeats(SeatsStatus::standbys));
        ofChain.put("unendorsed", ofSeats(SeatsStatus::unendorsed));
        ofChain.forEach((state, count) ->
                Gauge.builder("time.operator.chain.masternodes", () -> ofChain(tags, count))
                        .description("Masternodes of all owners, by state")
                        .tags(tags.and("state", state))
                        .register(registry));
        Gauge.builder("time.operator.seats.held", () -> ofChain(tags, OperatorMetrics::seatsHeld))
                .description("Voting seats that the network's own masternodes hold")
                .tags(tags)
                .register(registry);
        Gauge.builder("time.operator.missed.slots", () -> missedSlots(tags))
                .description("Missed slots: the highest count that any node reports")
                .tags(tags)
                .register(registry);
    }

    /** Excludes hibernated masternodes, so that alerts do not report them as missing. */
    private int desired(Tags tags) {
        return Optional.ofNullable(shown.get(tags))
                .filter(status -> !Hibernation.isHibernated(status))
                .map(status ->
                        masternodes(tags, MasternodeCounts::desired) - status.hibernated().size())
                .orElse(0);
    }

    private int masternodes(Tags tags, ToIntFunction<MasternodeCounts> count) {
        return Optional.ofNullable(shown.get(tags))
                .map(TimeNetworkStatus::masternodes)
                .map(count::applyAsInt)
                .orElse(0);
    }

    private int ofChain(Tags tags, ToIntFunction<ChainStatus> count) {
        return Optional.ofNullable(shown.get(tags))
                .map(TimeNetworkStatus::chain)
                .map(count::applyAsInt)
                .orElse(0);
    }

    private static ToIntFunction<ChainStatus> ofSeats(ToIntFunction<SeatsStatus> count) {
        return chain -> chain.seats() == null ? 0 : count.applyAsInt(chain.seats());
    }

    /** Before rule set 3, every registered masternode votes. */
    private static int seatsHeld(ChainStatus chain) {
        return chain.seats() == null ? chain.registered() : chain.seats().held();
    }

    private static int waitingToStop(ChainStatus chain) {
        return (int) chain.masternodes().stream().filter(one -> one.waitsToStop() != null).count();
    }

    private long missedSlots(Tags tags) {
        return Optional.ofNullable(shown.get(tags))
                .map(TimeNetworkStatus::chain)
                .map(ChainStatus::missedSlots)
                .orElse(0L);
    }

    private void count(String name, String description, Tags tags) {
        Counter.builder(name).description(description).tags(tags).register(registry).increment();
    }

    private static Tags tags(String namespace, String name) {
        return Tags.of("namespace", namespace, "network", name);
    }

    private static String labelValue(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Pass() -> "pass";
            case Verdict.Fail _ -> "fail";
            case Verdict.Unknown _ -> "unknown";
            case Verdict.Blocked _ -> "held";
        };
    }
}
