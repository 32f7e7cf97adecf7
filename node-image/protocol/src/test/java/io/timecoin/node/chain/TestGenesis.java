package io.timecoin.node.chain;

import io.timecoin.node.Vectors;
import io.timecoin.node.chain.Genesis.Allocation;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.masternode.MasternodeTier;
import io.timecoin.node.masternode.Member;
import java.util.List;
import java.util.Locale;

/** A network of four masternodes, one of each tier, with the keys of the vectors. */
public final class TestGenesis {
    private TestGenesis() {}

    public static Genesis ofFour() {
        return ofFour(RuleSet.NEWEST);
    }

    public static Genesis ofFour(RuleSet rules) {
        List<PublicKey> keys =
                Vectors.list("addresses.json", "addresses")
                        .map(one -> PublicKey.fromHex(one.required("public_key_hex").textValue()))
                        .toList();
        return new Genesis(
                "four",
                NetworkType.TESTNET,
                2,
                NetworkType.TESTNET.genesisTime(),
                AdmissionRule.CLOSED,
                rules,
                List.of(
                        member(keys.get(0), MasternodeTier.FREE),
                        member(keys.get(1), MasternodeTier.BRONZE),
                        member(keys.get(2), MasternodeTier.SILVER),
                        member(keys.get(3), MasternodeTier.GOLD)),
                List.of(new Allocation(address(keys.get(4)), 1_000_000)));
    }

    private static Member member(PublicKey key, MasternodeTier tier) {
        return new Member(key, tier, address(key), tier.wireName().toLowerCase(Locale.ROOT) + "-0");
    }

    private static String address(PublicKey key) {
        return Address.of(key, NetworkType.TESTNET).toString();
    }
}
