package io.timecoin.operator.platform;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.NetworkType;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import java.util.Optional;

/** A masternode with its public key, which the genesis, the peer list and a registration need. */
public record KeyedMasternode(Masternodes.Desired desired, PublicKey key) {
    /** Returns its name, such as {@code gold-0}. */
    public String name() {
        return desired.name();
    }

    /** Returns its member record on the chain. Rewards go to its own key unless its pool names an address. */
    Member member(NetworkType network) {
        String rewards =
                Optional.ofNullable(desired.pool().rewardAddress())
                        .orElseGet(() -> Address.of(key, network).toString());
        return new Member(key, tier(), rewards, name());
    }

    private MasternodeTier tier() {
        return switch (desired.pool().tier()) {
            case NONE -> throw new IllegalStateException(name() + " has tier None, so it cannot be registered");
            case FREE -> MasternodeTier.FREE;
            case BRONZE -> MasternodeTier.BRONZE;
            case SILVER -> MasternodeTier.SILVER;
            case GOLD -> MasternodeTier.GOLD;
        };
    }
}
