package io.timecoin.bench.metrics;

import io.timecoin.cli.Terminal;
import io.timecoin.simulator.profile.WavePhase;
import io.timecoin.simulator.profile.WaveProfile;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Locale;

/**
 * Adds the samples of one network size, and prints each immediately, because a round is long and a later part may fail.
 */
public record ScaleSamples(Samples samples, int masternodes, Terminal terminal) {
    public BenchMetric metric(String title, String unit, MetricTarget target) {
        return new BenchMetric(masternodes + " masternodes: " + title, unit, target);
    }

    public void add(String title, String unit, MetricTarget target, double value) {
        add(metric(title, unit, target), value);
    }

    private void add(BenchMetric metric, double value) {
        samples.add(metric, value);
        terminal.printErr(String.format(Locale.ROOT, "%s: %.2f %s", metric.title(), value, metric.unit()).strip());
    }

    /** Adds a time that has no target. */
    public void add(String title, Duration time) {
        add(title, "s", MetricTarget.none(), Samples.seconds(time));
    }

    /** Adds the CPU time that one masternode uses in each phase of its own restart. */
    public void addCpuOfWaves(String upgrade, WaveProfile ofWave) {
        for (WavePhase phase : EnumSet.range(WavePhase.STOPPING, WavePhase.GATES)) {
            add(
                    upgrade + ", " + phase.label() + ", CPU of a restarting node",
                    ofWave.cpu(phase).dividedBy(masternodes));
        }
    }

    /**
     * Adds the time and the waiting of each phase of an upgrade that had this many cores, and the CPU time of all
     * processes in it.
     */
    public void add(String upgrade, WaveProfile profile, int cores) {
        for (WavePhase phase : WavePhase.values()) {
            String title = upgrade + ", " + phase.label();
            add(title, profile.time(phase));
            BenchMetric ofAll = metric(title + ", CPU of all processes", "s", MetricTarget.none());
            add(
                    ofAll.withJsonName(masternodes + " masternodes: " + title + ", CPU"),
                    Samples.seconds(profile.cpu(phase)));
            add(title + ", waiting", profile.waiting(phase, cores));
        }
    }
}
