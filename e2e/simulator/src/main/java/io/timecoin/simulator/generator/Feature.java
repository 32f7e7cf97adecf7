package io.timecoin.simulator.generator;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Random;
import java.util.Set;

/** What a generated run may contain. Each run has only some features, because with all at once a quorum is rare and little else happens. */
public enum Feature {
    CRASHES(25),
    /** Crashes just before a node continues sliced or staged work. */
    INTERRUPTIONS(40),
    /** A node is down for some seconds, and the others go through blocks and voter sets without it. */
    OUTAGES(30),
    /** One node loses its disk, or gets a snapshot of it back. */
    LOST_DISK(25),
    PARTITIONS(25),
    MESSAGE_LOSS(40),
    /** Voters lock different blocks in the rounds of a height. */
    SPLIT_VOTES(40),
    SLOW_DISKS(30),
    SLOWDOWNS(20),
    WRONG_CLOCKS(30),
    LATENCY(40),
    PRUNING(40),
    LARGE_PAYMENTS(25),
    BURSTS(40),
    DOUBLE_SPENDS(30),
    /** See {@code RivalPayer}. */
    RIVALS(75),
    /** See {@code HostilePayer}. */
    HOSTILE_PAYER(20),
    /** A voter lies crudely. */
    LIAR(25),
    /** That voter does everything nearly right. */
    FORGER(40),
    MEMBERSHIP_CHANGES(60),
    RULE_SET_3(50),
    GRACEFUL_STOPS(35),
    /** One node knows no coordinated shutdown: it grants nothing, and answers with its height. */
    EARLIER_RELEASE(15),
    /** Resync, restore and snapshot import. */
    REPAIRS(40),
    REWIND(20),
    RECOVERY(30),
    /** Ten minutes, an hour or a day without a payment. */
    QUIET_STRETCHES(25);

    private final int percent;

    Feature(int percent) {
        this.percent = percent;
    }

    /** Picks the features of a run. */
    public static Set<Feature> pick(Random random) {
        Set<Feature> features = EnumSet.noneOf(Feature.class);
        Arrays.stream(values())
                .filter(feature -> random.nextInt(100) < feature.percent)
                .forEach(features::add);
        if (features.contains(LIAR) || features.contains(FORGER)) {
            // A faulty voter would keep the dropped blocks, which the manual rules out.
            features.remove(REWIND);
        }
        return features;
    }
}
