package io.timecoin.bench.metrics;

import io.timecoin.cli.Terminal;
import io.timecoin.simulator.profile.WavePhase;
import io.timecoin.simulator.profile.WaveProfile;
import java.time.Duration;
import java.util.Locale;

/** Adds the samples of one network size, and prints each immediately, because a round is long and a later part may fail. */
public record ScaleSamples(Samples samples, int masternodes, Terminal terminal) {
    public BenchMetric metric(String title, String unit, MetricTarget target) {
        return new BenchMetric(masternodes + " masternodes: " + title, unit, target);
    }

    public void add(String title, String unit, MetricTarget target, double value) {
        BenchMetric metric = metric(title, unit, target);
        samples.add(metric, value);
        terminal.printErr(
                String.format(Locale.ROOT, "%s: %.2f %s", metric.title(), value, unit).strip());
    }

    /** Adds a time that has no target. */
    public void add(String title, Duration time) {
        add(title, "s", MetricTarget.none(), Samples.seconds(time));
    }

    /** Adds the time, the CPU time and the waiting of each phase of an upgrade that had this many cores. */
    public void add(String upgrade, WaveProfile profile, int cores) {
        for (WavePhase phase : WavePhase.values()) {
            String title = upgrade + ", " + phase.label();
            add(title, profile.time(phase));
            add(title + ", CPU", profile.cpu(phase));
            add(title + ", waiting", profile.waiting(phase, cores));
        }
    }
}
