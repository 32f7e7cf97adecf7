package io.timecoin.operator.controller.resources;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import io.timecoin.operator.platform.kubernetes.Labels;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Identifies a masternode: a genesis member, or one that has joined since or is about to.
 *
 * @param name {@code <pool>-<number>}
 */
public record MasternodeIdentity(String name, String pool, Tier tier, PublicKey key) {
    /** The masternode of a member of the genesis. */
    public static MasternodeIdentity of(Member member) {
        String name = member.name();
        return new MasternodeIdentity(
                name, name.substring(0, name.lastIndexOf('-')), tier(member.tier()), member.publicKey());
    }

    /** Reads the masternode from an object's labels; empty for a network-wide object. */
    static Optional<MasternodeIdentity> of(HasMetadata object, PublicKey key) {
        Optional<String> name = Labels.find(object, Labels.MASTERNODE);
        Optional<String> pool = Labels.find(object, Labels.POOL);
        Optional<Tier> tier = Labels.find(object, Labels.TIER).flatMap(Labels::tier);
        return name.isPresent() && pool.isPresent() && tier.isPresent()
                ? Optional.of(new MasternodeIdentity(name.get(), pool.get(), tier.get(), key))
                : Optional.empty();
    }

    /** Returns the labels that identify the masternode. Not for volume claims, whose labels never change. */
    SortedMap<String, String> labels(String network) {
        SortedMap<String, String> labels = Labels.ofMasternode(network, name, pool);
        labels.put(Labels.TIER, Labels.text(tier));
        return labels;
    }

    private static Tier tier(MasternodeTier tier) {
        return switch (tier) {
            case FREE -> Tier.FREE;
            case BRONZE -> Tier.BRONZE;
            case SILVER -> Tier.SILVER;
            case GOLD -> Tier.GOLD;
        };
    }
}
