package io.timecoin.node.masternode;

import io.timecoin.node.chain.NetworkType;
import java.util.Arrays;
import java.util.Optional;

/** The genesis setting that controls which masternodes may register later (membership.md). */
public enum AdmissionRule {
    /** The genesis masternodes never change. */
    CLOSED("closed"),
    /** Anyone who locks the collateral of a tier above Free may register. */
    COLLATERAL("collateral"),
    /** Free masternodes may register too. Meant for test networks, where votes need not cost anything. */
    FREE("free"),
    /**
     * Anyone may register as under {@link #COLLATERAL}, on a testnet as under {@link #FREE}, but only voters earn
     * rewards. So a masternode gains nothing until a quorum of the voters has endorsed and seated it.
     */
    ENDORSED("endorsed");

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

    /** Whether a masternode of the tier may join a chain of this type. */
    public boolean admits(MasternodeTier tier, NetworkType network) {
        return switch (this) {
            case CLOSED -> false;
            case COLLATERAL -> tier != MasternodeTier.FREE;
            case FREE -> true;
            case ENDORSED -> tier != MasternodeTier.FREE || network == NetworkType.TESTNET;
        };
    }
}
