package io.timecoin.operator.controller.resources;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/** Builds and reads the Secret with the funding key, which pays for collateral and, on Testnet, the faucet. */
public final class FundingSecret {
    private FundingSecret() {}

    /** Returns the name from the spec, or else one derived from the network's name. */
    public static String name(TimeNetwork network) {
        return Optional.ofNullable(network.getSpec().chain().fundingSecret())
                .orElseGet(() -> new Names(network.getMetadata().getName()).fundingSecret());
    }

    /** The Secret of a new key. */
    public static Secret of(TimeNetwork network, MasternodeKey key) {
        String text =
                Base64.getEncoder().encodeToString(key.pem().getBytes(StandardCharsets.US_ASCII));
        return new SecretBuilder()
                .withMetadata(
                        Metadata.ofIdentity(
                                network,
                                name(network),
                                Labels.ofNetwork(network.getMetadata().getName())))
                .withType("Opaque")
                .withData(Map.of(Names.KEY_ENTRY, text))
                .build();
    }

    /**
     * Reads the key from a Secret.
     *
     * @throws IllegalArgumentException if it has no usable key
     */
    public static MasternodeKey key(Secret secret) {
        return Optional.ofNullable(secret.getData())
                .map(data -> data.get(Names.KEY_ENTRY))
                .map(text ->
                        new String(Base64.getDecoder().decode(text), StandardCharsets.US_ASCII))
                .map(MasternodeKey::parse)
                .orElseThrow(() -> new IllegalArgumentException("it is missing"));
    }
}
