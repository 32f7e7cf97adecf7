package io.timecoin.simulator.profile;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;

/** Sums the time and the CPU time that the waves of a rollout spend in each phase. */
public final class WaveProfile {
    private final Map<WavePhase, Duration> times = new EnumMap<>(WavePhase.class);
    private final Map<WavePhase, Duration> cpuTimes = new EnumMap<>(WavePhase.class);

    /** Adds a period, and the CPU time that all processes used in it. */
    public void add(WavePhase phase, Duration time, Duration cpu) {
        times.merge(phase, time, Duration::plus);
        cpuTimes.merge(phase, cpu, Duration::plus);
    }

    public Duration time(WavePhase phase) {
        return times.getOrDefault(phase, Duration.ZERO);
    }

    public Duration cpu(WavePhase phase) {
        return cpuTimes.getOrDefault(phase, Duration.ZERO);
    }

    /** Returns the part of a phase for which this many cores were idle, on average. */
    public Duration waiting(WavePhase phase, int cores) {
        Duration idle = time(phase).minus(cpu(phase).dividedBy(cores));
        return idle.isNegative() ? Duration.ZERO : idle;
    }

    /**
     * Returns the time of the waves themselves. The wait for the first block only depends on when the rollout began.
     */
    public Duration withoutFirstBlock() {
        return total().minus(time(WavePhase.FIRST_BLOCK));
    }

    public Duration total() {
        return times.values().stream().reduce(Duration.ZERO, Duration::plus);
    }
}
