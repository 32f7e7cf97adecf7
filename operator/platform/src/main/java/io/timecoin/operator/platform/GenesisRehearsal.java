package io.timecoin.operator.platform;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.node.chain.Genesis;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Renders a genesis for keys that are thrown away, so that a plan or a refusal leaves no key behind. */
public final class GenesisRehearsal {
    private GenesisRehearsal() {}

    /** Says why no genesis can be created from the spec; empty if one can, or if the network joins a chain. */
    public static Optional<String> refusal(TimeNetwork network, Instant now) {
        if (network.getSpec().chain().join() != null) {
            return Optional.empty();
        }
        List<KeyedMasternode> masternodes =
                Masternodes.of(network.getSpec()).stream()
                        .map(desired -> new KeyedMasternode(desired, MasternodeKey.generate().publicKey()))
                        .toList();
        List<Genesis.Allocation> funding =
                switch (network.getSpec().chain().network()) {
                    case TESTNET -> TestnetFunding.allocations(MasternodeKey.generate().publicKey());
                    case MAINNET -> List.of();
                };
        try {
            GenesisFile.render(network, masternodes, now, funding);
            return Optional.empty();
        } catch (IllegalArgumentException | ArithmeticException e) {
            return Optional.of("cannot create the genesis: " + e.getMessage());
        }
    }
}
