package io.timecoin.node.metrics;

import io.timecoin.node.status.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/** Exports the offset of this node's clock from its peers' clocks and from the newest block. */
final class ClockMetrics {
    private static final double MILLIS_PER_SECOND = 1e3;

    private volatile long offsetMillis;
    private volatile Optional<Instant> headTime = Optional.empty();

    ClockMetrics(MetricFactory metrics, InstantSource clock) {
        metrics.functionGauge(
                "last.slot.timestamp",
                "Unix time of the slot of the newest scheduled block; 0 without a block",
                "seconds",
                () -> headTime.map(Instant::getEpochSecond).orElse(0L));
        metrics.functionGauge(
                "clock.offset",
                "How far the clocks of the peers are ahead of this node's: the median",
                "seconds",
                () -> offsetMillis / MILLIS_PER_SECOND);
        metrics.functionGauge(
                "chain.ahead",
                "How far the slot of the newest block lies in the future; otherwise 0",
                "seconds",
                () ->
                        headTime.map(slot -> Duration.between(clock.instant(), slot))
                                .filter(Duration::isPositive)
                                .map(Duration::toSeconds)
                                .orElse(0L));
    }

    void update(NodeStatus status) {
        offsetMillis = status.clockOffsetMillis();
        // A genesis may lie in the future on purpose.
        headTime = status.chain().headTime().filter(_ -> status.chain().height() > 0);
    }
}
