package io.timecoin.operator.controller.resources;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.spec.SecretRef;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.operator.platform.kubernetes.Labels;
import io.timecoin.operator.platform.kubernetes.Names;
import io.timecoin.operator.platform.kubernetes.SecretEntries;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Builds and reads the Secret with a masternode's key. Its data is never updated: the key is registered on the chain,
 * and owns collateral and rewards.
 */
public final class KeySecret {
    /** Entry with the public key in hexadecimal digits. */
    public static final String PUBLIC_KEY = Names.PUBLIC_KEY_ENTRY;

    private KeySecret() {}

    /**
     * Builds the Secret for a masternode's new key.
     *
     * @param brought the user's Secret that the key came from; empty for a generated key
     */
    public static Secret of(
            TimeNetwork network,
            MasternodeIdentity masternode,
            MasternodeKey key,
            Optional<SecretRef> brought,
            String rpcToken) {
        Names names = Names.of(network);
        Map<String, String> data = new LinkedHashMap<>();
        data.put(Names.KEY_ENTRY, SecretEntries.encode(key.pem()));
        data.put(PUBLIC_KEY, SecretEntries.encode(key.publicKey().toHex()));
        data.put(Names.RPC_TOKEN_ENTRY, SecretEntries.encode(rpcToken));
        return new SecretBuilder()
                .withMetadata(
                        Metadata.ofIdentity(
                                network, names.keySecret(masternode.name()), masternode.labels(names.network())))
                .editMetadata()
                .addToAnnotations(Labels.KEY_SOURCE, source(brought))
                .endMetadata()
                .withType("Opaque")
                .withData(data)
                .build();
    }

    /** Describes a key's source: the Secret that the spec names, or {@code generated}. */
    public static String source(Optional<SecretRef> brought) {
        return brought.map(secret -> "Secret " + secret.name()).orElse("generated");
    }

    /** Whether the operator generated the key, so that the user has no other copy. */
    public static boolean isGenerated(Secret secret) {
        return Labels.findAnnotation(secret, Labels.KEY_SOURCE).map(source(Optional.empty())::equals).orElse(true);
    }

    /** Returns the public key; empty if the Secret is not a key Secret or is corrupt. */
    public static Optional<PublicKey> publicKey(Secret secret) {
        try {
            return SecretEntries.find(secret, Names.KEY_ENTRY)
                    .flatMap(_ -> SecretEntries.find(secret, PUBLIC_KEY))
                    .map(String::strip)
                    .map(PublicKey::fromHex);
        } catch (IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    /** Returns the key's masternode; empty if the Secret is invalid or, as for some genesis members, has no tier. */
    public static Optional<MasternodeIdentity> identity(Secret secret) {
        return publicKey(secret).flatMap(key -> MasternodeIdentity.of(secret, key));
    }

    /**
     * Reads the key from a Secret.
     *
     * @throws IllegalArgumentException if it has no usable key
     */
    public static MasternodeKey key(Secret secret) {
        return SecretEntries.find(secret, Names.KEY_ENTRY)
                .map(MasternodeKey::parse)
                .orElseThrow(() -> new IllegalArgumentException("it has no entry " + Names.KEY_ENTRY));
    }

    /** The token of the node's RPC port. */
    public static Optional<String> rpcToken(Secret secret) {
        return SecretEntries.find(secret, Names.RPC_TOKEN_ENTRY);
    }
}
