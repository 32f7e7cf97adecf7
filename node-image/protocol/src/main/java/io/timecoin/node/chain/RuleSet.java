package io.timecoin.node.chain;

import java.util.List;
import java.util.Optional;

/** The sets of rules that this release knows (consensus.md, Rules). A block's header names its own by number. */
public enum RuleSet {
    /** Those of release 1.0.0. */
    FIRST(1),
    /** Masternodes that sign nothing leave the set, and change costs no fee. */
    SECOND(2),
    /** Votes are seats that motions give and take, and a payment may have any number of ancestors in the mempool. */
    THIRD(3);

    public static final RuleSet NEWEST = THIRD;

    private static final List<RuleSet> ALL = List.of(values());

    private final int number;

    RuleSet(int number) {
        this.number = number;
    }

    /** The version in the header of a block. */
    public int number() {
        return number;
    }

    /** Nothing for rules of a later release. */
    public static Optional<RuleSet> of(int number) {
        for (RuleSet rules : ALL) {
            if (rules.number == number) {
                return Optional.of(rules);
            }
        }
        return Optional.empty();
    }

    /** Those of a block; the version of the genesis block means something else. */
    public static Optional<RuleSet> of(BlockHeader header) {
        return header.height() == 0 ? Optional.of(FIRST) : of(header.version());
    }

    /** Those that may follow, if this release knows them. */
    public Optional<RuleSet> next() {
        return of(number + 1);
    }

    /** Whether a block may name a masternode as absent. */
    public boolean removesAbsent() {
        return this != FIRST;
    }

    /** Whether the fee is a share of what addresses gain, and not of all outputs. */
    public boolean chargesGains() {
        return this != FIRST;
    }

    /** Whether a registration makes a standby, and every coinbase commits to the membership. */
    public boolean hasSeats() {
        return compareTo(THIRD) >= 0;
    }

    /** Whether every node that follows the chain accepts payments with any number of ancestors in the mempool. */
    public boolean allowsLongChains() {
        return compareTo(THIRD) >= 0;
    }
}
