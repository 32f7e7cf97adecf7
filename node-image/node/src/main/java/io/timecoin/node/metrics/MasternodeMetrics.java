package io.timecoin.node.metrics;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.node.status.TierActivity;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToDoubleFunction;

/** Exports masternode and rule set metrics. Heartbeats are grouped by tier to keep the cardinality low. */
final class MasternodeMetrics {
    private final MultiGauge active;
    private final MultiGauge uptime;
    private final MultiGauge witnesses;
    private final MultiGauge belowUptime;

    private final AtomicLong waitingToStop;
    private final AtomicLong rulesInForce;
    private final AtomicLong rulesKnown;
    private final AtomicLong rulesAwaited;

    MasternodeMetrics(MetricFactory metrics) {
        waitingToStop =
                metrics.gauge(
                        "masternodes.waiting.to.stop",
                        "Masternodes delaying their shutdown to protect the quorum");
        rulesInForce = metrics.gauge("rules.in.force", "Active rule set");
        rulesKnown = metrics.gauge("rules.known", "Newest rule set that this node supports");
        rulesAwaited =
                metrics.gauge(
                        "rules.waiting.for",
                        "Masternodes that have not signalled the next rule set");
        active =
                metrics.multiGauge(
                        "masternodes.active", "Masternodes with a recent heartbeat, by tier");
        uptime =
                metrics.multiGauge(
                        "masternodes.uptime.ratio",
                        "Mean uptime from verified heartbeats, by tier");
        witnesses =
                metrics.multiGauge(
                        "masternodes.witnesses",
                        "Mean number of witnesses of the newest heartbeat, by tier");
        belowUptime =
                metrics.multiGauge(
                        "masternodes.below.uptime",
                        "Masternodes below the expected uptime, by tier");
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

    private static void update(
            MultiGauge rows, List<TierActivity> tiers, ToDoubleFunction<TierActivity> figure) {
        rows.register(
                tiers.stream()
                        .<MultiGauge.Row<?>>map(tier ->
                                MultiGauge.Row.of(
                                        Tags.of("tier", tier.tier()), figure.applyAsDouble(tier)))
                        .toList(),
                true);
    }
}
