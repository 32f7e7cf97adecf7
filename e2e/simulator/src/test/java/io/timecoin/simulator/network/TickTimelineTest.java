package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.masternode.AdmissionRule;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A simulated tick takes its CPU and disk time, although the event loop runs it at one instant. */
class TickTimelineTest {
    private final VirtualNetwork network = new VirtualNetwork(4, 1, (_, _) -> {}, AdmissionRule.CLOSED, List.of());
    private final VirtualNode node = network.node(0);
    private final TickTimeline timeline = new TickTimeline(node, network.time());
    private final Instant start = network.now();
    private final List<Duration> times = new ArrayList<>();

    @Test
    void eachOutputWaitsForTheWorkAndTheWritesBeforeIt() {
        node.cpu().runAt(0.01);
        work(1);
        timeline.addWaiting(Duration.ofMillis(300));
        timeline.addOutput(this::noteTime);
        work(2);
        assertThat(timeline.now()).isEqualTo(start.plusMillis(330));

        timeline.play(this::noteTime);
        network.run(Duration.ofSeconds(1));

        assertThat(times).containsExactly(Duration.ofMillis(310), Duration.ofMillis(330));
    }

    @Test
    void theEndOfASlowdownSpeedsUpTheRunningTickAndItsClockDoesNotGoBack() {
        node.cpu().runAt(0.0001);
        work(50);
        long read = timeline.nanoTime();
        timeline.play(this::noteTime);

        node.cpu().runAt(1);
        network.run(Duration.ofSeconds(2));

        assertThat(times).containsExactly(Duration.ofSeconds(1).plusNanos(4_900_000));
        assertThat(timeline.nanoTime()).isGreaterThan(read);
    }

    @Test
    void aCrashDropsTheOutputsThatAreLeft() {
        timeline.addWaiting(Duration.ofMillis(300));
        timeline.play(this::noteTime);

        node.crash();
        network.run(Duration.ofSeconds(1));

        assertThat(times).isEmpty();
    }

    /** Each check is 0.1 ms of work. */
    private void work(int signatureChecks) {
        IntStream.range(0, signatureChecks).forEach(_ -> node.cpu().onSignatureCheck());
        timeline.addWork();
    }

    private void noteTime() {
        times.add(Duration.between(start, network.now()));
    }
}
