package io.timecoin.node.chain;

import java.util.List;
import java.util.Optional;

/**
 * The versions of the consensus rules that this release supports (membership.md, Rule sets). Block headers state
 * theirs.
 */
public enum RuleSet {
    /** The rules of release 1.0.0. */
    FIRST(1),
    /** Masternodes that stop signing are removed from the set, and change outputs incur no fee. */
    SECOND(2),
    /** Motions grant and revoke voting seats. */
    THIRD(3),
    /** Voters claim a coin before they approve its spend, and a closing block ends all locks of their set. */
    FOURTH(4),
    /** Extra blocks can lie between two slots, and the voters lead in turn. */
    FIFTH(5);

    public static final RuleSet NEWEST = FIFTH;

    private static final List<RuleSet> ALL = List.of(values());

    private final int number;

    RuleSet(int number) {
        this.number = number;
    }

    /** The value of the version field in block headers. */
    public int number() {
        return number;
    }

    /** Returns the rule set with this number, or empty if this release does not support it. */
    public static Optional<RuleSet> of(int number) {
        for (RuleSet rules : ALL) {
            if (rules.number == number) {
                return Optional.of(rules);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the rule set that determines a block's form, if supported. Every genesis block has the form of the first.
     */
    public static Optional<RuleSet> of(BlockHeader header) {
        return header.height() == 0 ? Optional.of(FIRST) : of(header.version());
    }

    /** Returns the next rule set, if this release supports one. */
    public Optional<RuleSet> next() {
        return of(number + 1);
    }

    /** Whether a block may name a masternode as absent. */
    public boolean removesAbsent() {
        return this != FIRST;
    }

    /** Whether the fee is charged on the net gains of addresses instead of on all outputs. */
    public boolean chargesGains() {
        return this != FIRST;
    }

    /** Whether a registration creates a standby, and every coinbase commits to the membership. */
    public boolean hasSeats() {
        return compareTo(THIRD) >= 0;
    }

    /** Whether approvals need a quorum of claims, and only a closing block ends a voter set. */
    public boolean hasClaims() {
        return compareTo(FOURTH) >= 0;
    }

    /** Whether a block that follows one of this rule set may be an extra block. */
    public boolean allowsExtraBlocks() {
        return compareTo(FIFTH) >= 0;
    }

    /** Whether the height alone decides who leads, so that no leader can choose its successor. */
    public boolean rotatesLeaders() {
        return compareTo(FIFTH) >= 0;
    }
}
