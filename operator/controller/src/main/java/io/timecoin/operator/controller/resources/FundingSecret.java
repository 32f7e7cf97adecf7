package io.timecoin.operator.controller.resources;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import io.timecoin.operator.platform.kubernetes.SecretEntries;
import java.util.Map;
import java.util.Optional;

/** Builds and reads the Secret with the funding key, which pays for collateral and, on Testnet, the faucet. */
public final class FundingSecret {
    private FundingSecret() {}

    /** Returns the name from the spec, or else one derived from the network's name. */
    public static String name(TimeNetwork network) {
        return Optional.ofNullable(network.getSpec().chain().fundingSecret())
                .orElseGet(() -> Names.of(network).fundingSecret());
    }

    /** The Secret of a new key. */
    public static Secret of(TimeNetwork network, MasternodeKey key) {
        return new SecretBuilder()
                .withMetadata(
                        Metadata.ofIdentity(network, name(network), Labels.ofNetwork(network.getMetadata().getName())))
                .withType("Opaque")
                .withData(Map.of(Names.KEY_ENTRY, SecretEntries.encode(key.pem())))
                .build();
    }

    /**
     * Reads the key from a Secret.
     *
     * @throws IllegalArgumentException if it has no usable key
     */
    public static MasternodeKey key(Secret secret) {
        return SecretEntries.find(secret, Names.KEY_ENTRY)
                .map(MasternodeKey::parse)
                .orElseThrow(() -> new IllegalArgumentException("it is missing"));
    }
}
