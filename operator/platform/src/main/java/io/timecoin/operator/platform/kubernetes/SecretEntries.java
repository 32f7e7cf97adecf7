package io.timecoin.operator.platform.kubernetes;

import io.fabric8.kubernetes.api.model.Secret;
import io.timecoin.node.text.TextDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** Encodes and decodes the Base64 text entries of Secrets. */
public final class SecretEntries {
    private SecretEntries() {}

    /** Returns the decoded entry, if the Secret has it. An entry made from a file is decoded as a node decodes it. */
    public static Optional<String> find(Secret secret, String entry) {
        return Optional.ofNullable(secret.getData())
                .map(data -> data.get(entry))
                .map(base64 -> text(Base64.getDecoder().decode(base64)));
    }

    private static String text(byte[] content) {
        try {
            return TextDecoder.decode(content);
        } catch (IllegalArgumentException notText) {
            // The caller knows what the entry should hold, and reports that it does not.
            return new String(content, StandardCharsets.US_ASCII);
        }
    }

    /** Encodes text for the {@code data} of a Secret. */
    public static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
    }
}
