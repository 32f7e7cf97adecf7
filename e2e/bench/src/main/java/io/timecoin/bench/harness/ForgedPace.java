package io.timecoin.bench.harness;

import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Schedule;
import java.time.Duration;

/** How the blocks of a forged chain follow each other. */
public enum ForgedPace {
    /** Slots of 2 s, whose blocks all pay rewards. */
    SCHEDULED(Duration.ofSeconds(2), Duration.ofSeconds(2), RuleSet.FOURTH),
    /** Slots of ten minutes with every extra block that fits between them, as on a chain that is always busy. */
    EXTRA(Duration.ofMinutes(10), Schedule.EXTRA_BLOCK_GAP, RuleSet.FIFTH);

    final Duration gap;
    final RuleSet rules;
    private final Duration interval;

    ForgedPace(Duration interval, Duration gap, RuleSet rules) {
        this.interval = interval;
        this.gap = gap;
        this.rules = rules;
    }

    /** Returns the time between two slots. */
    public Duration interval() {
        return interval;
    }

    /** Returns how many coins the rewards of a chain with this many blocks are. */
    public long rewardCoins(int blocks) {
        return ForgeChain.VOTERS * gap.multipliedBy(blocks).dividedBy(interval);
    }
}
