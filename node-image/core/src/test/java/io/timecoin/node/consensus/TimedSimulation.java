package io.timecoin.node.consensus;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.simulation.Violation;
import io.timecoin.node.simulation.VirtualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Simulates partial synchrony: a storm of latency, loss, duplication, partitions, skewed starts and crashes, then a
 * calm period. Decisions must always agree, and after the storm every running member must decide the remaining heights
 * within a bound (node-image/FAULTS.md).
 */
final class TimedSimulation implements World {
    /**
     * The parameters of a run.
     *
     * @param size number of members
     * @param faulty number of Byzantine members
     * @param dead number of members that stay down after the storm
     * @param storm length of the period with faults
     * @param lossPercent message loss during the storm
     * @param linkMillis maximum latency after the storm; the minimum is a third of it
     */
    record Conditions(int size, int faulty, int dead, int heights, Duration storm, int lossPercent, int linkMillis) {}

    private static final int LIE_EVERY_MILLIS = 40;
    private static final int LONGEST_LATENCY_MILLIS = 1_500;
    private static final int LONGEST_SKEW_MILLIS = 1_000;
    private static final int LONGEST_OUTAGE_MILLIS = 3_000;

    private final Conditions conditions;
    private final SplittableRandom random;
    private final boolean digesting;
    private final List<SimulatedMember> honest = new ArrayList<>();
    private final List<ByzantineMember> liars = new ArrayList<>();
    private final VirtualClock clock = new VirtualClock(Instant.EPOCH);
    private int[] side;
    private boolean calm;
    private Hash digest = Hash.ZERO;

    TimedSimulation(long seed, Conditions conditions, Defect defect, boolean digesting) {
        this.conditions = conditions;
        this.digesting = digesting;
        random = new SplittableRandom(seed);
        side = new int[conditions.size()];
        TestNetwork network = new TestNetwork(conditions.size());
        Invariants invariants = new Invariants(network);
        int shift = random.nextInt(conditions.size());
        for (int index = 0; index < conditions.size(); index++) {
            if ((index + shift) % conditions.size() < conditions.faulty()) {
                liars.add(new ByzantineMember(index, network, invariants, random.split()));
            } else {
                honest.add(new SimulatedMember(index, network, this, invariants, defect, conditions.heights()));
            }
        }
    }

    Hash digest() {
        return digest;
    }

    /** Returns the milliseconds from the end of the storm until every running member has decided all heights. */
    long run(Duration bound) {
        long stormEnds = conditions.storm().toMillis();
        honest.forEach(member -> after(random.nextInt(LONGEST_SKEW_MILLIS), () -> startUnlessUp(member)));
        if (stormEnds > 0) {
            after(0, this::partition);
            after(0, this::crashSomeone);
        }
        after(stormEnds, this::endStorm);
        if (!liars.isEmpty()) {
            after(0, this::lie);
        }
        while (!isFinished()) {
            clock.runNext();
            Violation.require(
                    millis() <= stormEnds + bound.toMillis(),
                    "no progress: " + honest.stream().map(SimulatedMember::view).toList());
        }
        return millis() - stormEnds;
    }

    private boolean isFinished() {
        return calm && honest.stream().filter(SimulatedMember::isUp).allMatch(SimulatedMember::isDone);
    }

    private void endStorm() {
        calm = true;
        side = new int[conditions.size()];
        List<SimulatedMember> living = new ArrayList<>(honest);
        for (int i = 0; i < conditions.dead(); i++) {
            living.remove(random.nextInt(living.size())).crash();
        }
        living.forEach(this::startUnlessUp);
    }

    private void startUnlessUp(SimulatedMember member) {
        if (!member.isUp()) {
            member.start();
        }
    }

    private void partition() {
        if (!calm) {
            int sides = 1 + random.nextInt(3);
            for (int index = 0; index < side.length; index++) {
                side[index] = random.nextInt(sides);
            }
            after(500L + random.nextInt(4_000), this::partition);
        }
    }

    private void crashSomeone() {
        if (!calm) {
            SimulatedMember member = honest.get(random.nextInt(honest.size()));
            member.crash();
            after(
                    random.nextInt(LONGEST_OUTAGE_MILLIS),
                    () -> {
                        if (!calm) {
                            startUnlessUp(member);
                        }
                    });
            after(500L + random.nextInt(4_000), this::crashSomeone);
        }
    }

    private void lie() {
        ByzantineMember liar = liars.get(random.nextInt(liars.size()));
        SimulatedMember target = honest.get(random.nextInt(honest.size()));
        if (target.isUp() && !target.isDone()) {
            liar.lieTo(target).forEach(packet -> target.receive(0, packet));
        }
        after(LIE_EVERY_MILLIS, this::lie);
    }

    @Override
    public void send(int from, int to, Packet packet) {
        liars.forEach(liar -> liar.overhear(packet));
        boolean lost = !calm && (side[from] != side[to] || random.nextInt(100) < conditions.lossPercent());
        int copies = lost ? 0 : !calm && random.nextInt(20) == 0 ? 2 : 1;
        for (int copy = 0; copy < copies; copy++) {
            after(latency(), () -> deliver(from, to, packet));
        }
    }

    private long latency() {
        int shortest = conditions.linkMillis() / 3;
        return calm
                ? shortest + random.nextInt(conditions.linkMillis() - shortest + 1)
                : random.nextInt(random.nextInt(1, LONGEST_LATENCY_MILLIS));
    }

    private void deliver(int from, int to, Packet packet) {
        honest.stream()
                .filter(member -> member.index == to && member.isUp())
                .forEach(member -> member.receive(from, packet));
    }

    @Override
    public void arm(SimulatedMember member, ConsensusTimeout timeout, Duration delay) {
        int start = member.starts();
        after(
                delay.toMillis(),
                () -> {
                    if (member.isUp() && member.starts() == start) {
                        member.timedOut(timeout);
                    }
                });
    }

    @Override
    public void answer(SimulatedMember member, ConsensusEvent event) {
        int start = member.starts();
        long height = member.height();
        after(
                1,
                () -> {
                    boolean current = member.starts() == start && member.height() == height;
                    if (member.isUp() && current) {
                        member.step(event);
                    }
                });
    }

    @Override
    public boolean crashesNow(SimulatedMember member) {
        return false;
    }

    @Override
    public void observe(int member, ConsensusEffect effect) {
        if (digesting) {
            digest = Sha256.hash(digest.bytes(), Bytes.utf8(millis() + " " + member + " " + effect));
        }
    }

    private void after(long millis, Runnable action) {
        clock.after(Duration.ofMillis(millis), action);
    }

    private long millis() {
        return clock.now().toEpochMilli();
    }
}
