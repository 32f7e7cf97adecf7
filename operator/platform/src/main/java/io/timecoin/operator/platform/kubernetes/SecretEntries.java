package io.timecoin.operator.platform.kubernetes;

import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** Encodes and decodes the Base64 text entries of Secrets. */
public final class SecretEntries {
    private SecretEntries() {}

    /** Returns the decoded entry, if the Secret has it. */
    public static Optional<String> find(Secret secret, String entry) {
        return Optional.ofNullable(secret.getData())
                .map(data -> data.get(entry))
                .map(text ->
                        new String(Base64.getDecoder().decode(text), StandardCharsets.US_ASCII));
    }

    /** Encodes text for the {@code data} of a Secret. */
    public static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
    }
}
