package io.timecoin.bench.metrics;

import io.timecoin.cli.context.StateFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Extracts timings from node log lines of the form {@code <time> INFO <part> <event> key=value …}. */
public final class NodeLogTimings {
    private static final String STARTED = "node started";
    private static final String HANDSHAKE = "handshake completed";
    private static final String COMMITTED = "block committed";

    private final List<List<String>> logs;

    /** Takes the log lines of each node. */
    public NodeLogTimings(List<List<String>> logs) {
        this.logs = logs;
    }

    /** Reads each node's log file as it is now. */
    public static NodeLogTimings read(List<Path> files) {
        return new NodeLogTimings(
                files.stream().map(file -> StateFiles.readText(file).orElse("").lines().toList()).toList());
    }

    /** Keeps only the lines that were logged after an earlier reading of the same files. */
    public NodeLogTimings since(NodeLogTimings earlier) {
        return new NodeLogTimings(
                IntStream.range(0, logs.size())
                        .mapToObj(i -> logs.get(i).subList(earlier.logs.get(i).size(), logs.get(i).size()))
                        .toList());
    }

    /** Milliseconds from the start of each process until it accepted connections. */
    public List<Double> starts() {
        return values(lines(STARTED), "millisSinceProcessStart");
    }

    /** Milliseconds of each handshake. */
    public List<Double> handshakes() {
        return values(lines(HANDSHAKE), "tookMillis");
    }

    /** Milliseconds from the opening of each slot to the commit of its block. */
    public List<Double> commits() {
        return values(lines(COMMITTED), "afterSlotMillis");
    }

    /** The same for one height. */
    public List<Double> commits(long height) {
        return values(lines(COMMITTED).filter(line -> line.contains(" height=" + height + " ")), "afterSlotMillis");
    }

    /** Time from the last node's start to the last handshake; empty if either was never logged. */
    public Optional<Duration> mesh() {
        Optional<Instant> listening = times(STARTED).max(Comparator.naturalOrder());
        Optional<Instant> connected = times(HANDSHAKE).max(Comparator.naturalOrder());
        return listening.flatMap(from -> connected.map(to -> Duration.between(from, to)));
    }

    private static List<Double> values(Stream<String> lines, String key) {
        Pattern value = Pattern.compile(" " + key + "=([0-9.]+)");
        return lines.map(value::matcher).filter(Matcher::find).map(found -> Double.valueOf(found.group(1))).toList();
    }

    private Stream<Instant> times(String event) {
        return lines(event).map(line -> Instant.parse(line.substring(0, line.indexOf(' '))));
    }

    private Stream<String> lines(String event) {
        return logs.stream().flatMap(List::stream).filter(line -> line.contains(event));
    }
}
