package io.timecoin.node.metrics;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.TierActivity;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Exports masternode and rule set metrics. Heartbeats are grouped by tier to keep the cardinality low. */
final class MasternodeMetrics {
    private static final String TIER = "tier";

    private final SeriesGauge active;
    private final SeriesGauge uptime;
    private final SeriesGauge witnesses;
    private final SeriesGauge belowUptime;

    private final AtomicLong waitingToStop;
    private final AtomicLong rulesInForce;
    private final AtomicLong rulesKnown;
    private final AtomicLong rulesAwaited;

    MasternodeMetrics(PrometheusMeterRegistry registry) {
        MetricFactory metrics = new MetricFactory(registry);
        waitingToStop =
                metrics.gauge(
                        "masternodes.waiting.to.stop", "Masternodes delaying their shutdown to protect the quorum");
        rulesInForce = metrics.gauge("rules.in.force", "Active rule set");
        rulesKnown = metrics.gauge("rules.known", "Newest rule set that this node supports");
        rulesAwaited = metrics.gauge("rules.waiting.for", "Masternodes that have not signalled the next rule set");
        active = new SeriesGauge(registry, "masternodes.active", "Masternodes with a recent heartbeat, by tier", TIER);
        uptime =
                new SeriesGauge(
                        registry, "masternodes.uptime.ratio", "Mean uptime from verified heartbeats, by tier", TIER);
        witnesses =
                new SeriesGauge(
                        registry,
                        "masternodes.witnesses",
                        "Mean number of witnesses of the newest heartbeat, by tier",
                        TIER);
        belowUptime =
                new SeriesGauge(
                        registry, "masternodes.below.uptime", "Masternodes below the expected uptime, by tier", TIER);
    }

    void update(NodeStatus status) {
        List<TierActivity> tiers = status.consensus().tiers();
        waitingToStop.set(status.waitingToStop().size());
        rulesInForce.set(status.rules().inForce());
        rulesKnown.set(status.rules().known());
        rulesAwaited.set(status.rules().waitingFor().size());
        update(active, tiers, TierActivity::active);
        update(uptime, tiers, TierActivity::uptime);
        update(witnesses, tiers, TierActivity::witnesses);
        update(belowUptime, tiers, TierActivity::belowUptime);
    }

    private static void update(SeriesGauge gauge, List<TierActivity> tiers, ToDoubleFunction<TierActivity> figure) {
        gauge.set(tiers.stream().collect(Collectors.toMap(tier -> List.of(tier.tier()), figure::applyAsDouble)));
    }
}
