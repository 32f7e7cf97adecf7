package io.timecoin.bench.metrics;

import io.timecoin.cli.CommandException;
import io.timecoin.crds.v1alpha1.TimeSpan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Divides the time of an upgrade on Kubernetes into its steps.
 *
 * @param preflight from the start of the rollout to its first wave
 * @param total from the start of the rollout to its completion
 */
public record UpgradeSteps(Duration preflight, List<Wave> waves, Duration total) {
    /** The text of the entry that is recorded when the deletion of a masternode's Pod begins. */
    public static final String POD_DELETED = "PodDeleted";

    /** Part of the line that a node logs when its drain is over and the quorum can tolerate losing it. */
    public static final String STOPPING = "\"formattedMessage\":\"stopping\"";

    private static final double MAX_MULTIPLE = 1.4;
    private static final Pattern TOTAL = Pattern.compile(" in (\\S+);");
    private static final Pattern LOG_TIME = Pattern.compile("\\{\"timestamp\":(\\d+),");
    private static final Pattern JVM_START = Pattern.compile("\"millisSinceProcessStart\":(\\d+)");

    /** The steps of a wave that restarts one masternode. */
    public record Wave(
            Duration hold,
            Duration drain,
            Duration replacement,
            Duration jvmStart,
            Duration handshakes,
            Duration probeAndPoll,
            Duration stableFor) {
        Duration total() {
            return Stream.of(hold, drain, replacement, jvmStart, handshakes, probeAndPoll, stableFor)
                    .reduce(Duration.ZERO, Duration::plus);
        }
    }

    private record Entry(Instant time, String text) {
        static Entry parse(String line) {
            Matcher log = LOG_TIME.matcher(line);
            if (log.lookingAt()) {
                return new Entry(Instant.ofEpochMilli(Long.parseLong(log.group(1))), line);
            }
            String[] parts = line.split(" ", 2);
            return new Entry(Instant.parse(parts[0]), parts[1]);
        }
    }

    /**
     * Reads the recording of one upgrade.
     *
     * @param recording in any order, the JSON log lines of the old and the new nodes, and lines {@code TIME TEXT} whose
     *     text is an event's reason and message, or {@link #POD_DELETED}
     * @throws CommandException if a step is missing
     */
    public static UpgradeSteps of(List<String> recording, Duration stableFor) {
        List<Entry> entries = recording.stream().map(Entry::parse).sorted(Comparator.comparing(Entry::time)).toList();
        List<Entry> starts = all(entries, "WaveStarted");
        List<Entry> ends = all(entries, "WavePassed");
        if (starts.isEmpty() || starts.size() != ends.size()) {
            throw CommandException.failed(
                    "benchmark aborted: %d waves started and %d passed".formatted(starts.size(), ends.size()));
        }
        List<Wave> waves = new ArrayList<>();
        for (int i = 0; i < starts.size(); i++) {
            waves.add(
                    wave(entries.subList(entries.indexOf(starts.get(i)), entries.indexOf(ends.get(i)) + 1), stableFor));
        }
        // No event marks the start: RolloutStarted follows the preflight.
        Entry complete = last(entries, "RolloutComplete");
        Duration total = TimeSpan.parse(find(TOTAL, complete)).duration();
        return new UpgradeSteps(total.minus(between(starts.getFirst(), complete)), List.copyOf(waves), total);
    }

    private static Wave wave(List<Entry> entries, Duration stableFor) {
        Entry deleted = last(entries, POD_DELETED);
        Entry drained = last(entries, STOPPING);
        Entry started = last(entries, "node started");
        Entry connected = last(entries, "handshake completed");
        Duration jvmStart = Duration.ofMillis(Long.parseLong(find(JVM_START, started)));
        return new Wave(
                between(entries.getFirst(), deleted),
                between(deleted, drained),
                between(drained, started).minus(jvmStart),
                jvmStart,
                between(started, connected),
                between(connected, entries.getLast()).minus(stableFor),
                stableFor);
    }

    private static String find(Pattern value, Entry entry) {
        Matcher found = value.matcher(entry.text());
        if (!found.find()) {
            throw missing(value.pattern());
        }
        return found.group(1);
    }

    private static List<Entry> all(List<Entry> entries, String text) {
        return entries.stream().filter(entry -> entry.text().contains(text)).toList();
    }

    private static Entry last(List<Entry> entries, String text) {
        return all(entries, text).reversed().stream().findFirst().orElseThrow(() -> missing(text));
    }

    private static CommandException missing(String text) {
        return CommandException.failed("benchmark aborted: the upgrade has no record of \"" + text + "\"");
    }

    private static Duration between(Entry from, Entry to) {
        return Duration.between(from.time(), to.time());
    }

    /**
     * Returns an upgrade's time as a multiple of what its waves must wait for the sake of safety.
     *
     * @param drains the sum over all waves
     */
    public static double multiple(Duration upgrade, Duration drains, int waves, Duration stableFor) {
        return Samples.seconds(upgrade) / Samples.seconds(drains.plus(stableFor.multipliedBy(waves)));
    }

    /** Adds one sample of each step for each wave, and one of each figure of the whole upgrade. */
    public void addTo(Samples samples) {
        add(samples, "preflight", preflight);
        for (Wave wave : waves) {
            add(samples, "wave: hold for a block", wave.hold());
            add(samples, "wave: drain", wave.drain());
            add(samples, "wave: Pod replacement", wave.replacement());
            add(samples, "wave: JVM start", wave.jvmStart());
            add(samples, "wave: handshakes", wave.handshakes());
            add(samples, "wave: probe and poll", wave.probeAndPoll());
            add(samples, "wave: stableFor", wave.stableFor());
        }
        add(samples, "between the waves, and the final gate", total.minus(preflight).minus(sum(Wave::total)));
        add(samples, "upgrade", total);
        samples.add(
                new BenchMetric(
                        "upgrade / drains and gate windows", BenchMetric.TIMES, MetricTarget.atMost(MAX_MULTIPLE)),
                multiple(total, sum(Wave::drain), waves.size(), waves.getFirst().stableFor()));
    }

    private Duration sum(Function<Wave, Duration> step) {
        return waves.stream().map(step).reduce(Duration.ZERO, Duration::plus);
    }

    private static void add(Samples samples, String title, Duration time) {
        samples.add(new BenchMetric(title, "s"), Samples.seconds(time));
    }
}
