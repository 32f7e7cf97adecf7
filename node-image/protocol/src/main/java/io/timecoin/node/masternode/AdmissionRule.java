package io.timecoin.node.masternode;

import java.util.Arrays;
import java.util.Optional;

/** The genesis setting that controls which masternodes may register later (membership.md). */
public enum AdmissionRule {
    /** The genesis masternodes never change. */
    CLOSED("closed"),
    /** Anyone who locks the collateral of a tier above Free may register. */
    COLLATERAL("collateral"),
    /** Free masternodes may register too. Meant for test networks, where votes need not cost anything. */
    FREE("free");

    private final String wireName;

    AdmissionRule(String wireName) {
        this.wireName = wireName;
    }

    /** The name in the genesis. */
    public String wireName() {
        return wireName;
    }

    /** Returns the rule with this case-sensitive wire name. */
    public static Optional<AdmissionRule> ofWireName(String name) {
        return Arrays.stream(values()).filter(one -> one.wireName.equals(name)).findFirst();
    }

    /** Whether a masternode of the tier may join. */
    public boolean admits(MasternodeTier tier) {
        return switch (this) {
            case CLOSED -> false;
            case COLLATERAL -> tier != MasternodeTier.FREE;
            case FREE -> true;
        };
    }
}
