package io.timecoin.node.rpc.http;

import io.timecoin.api.text.Secrets;
import io.timecoin.node.text.TextDecoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A secret that clients present as {@code Authorization: Bearer …}, or as the Basic authentication password with any
 * user name, for clients that support nothing else.
 */
public final class BearerToken {
    /** Minimum length in characters. Even 16 hex digits, half of a 16-byte secret, are impractical to guess. */
    private static final int MIN_LENGTH = 16;

    private static final Pattern AUTHORIZATION = Pattern.compile("(\\w+) +(.*)");

    private final byte[] secret;

    /**
     * @throws IllegalArgumentException if the secret is too short
     */
    public BearerToken(String secret) {
        if (secret.length() < MIN_LENGTH) {
            throw new IllegalArgumentException("an RPC token needs at least " + MIN_LENGTH + " characters");
        }
        this.secret = secret.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Reads a token from a file, ignoring surrounding white space.
     *
     * @throws IOException if the file cannot be read
     * @throws IllegalArgumentException if the secret is too short or the file is not text
     */
    public static BearerToken read(Path file) throws IOException {
        return new BearerToken(TextDecoder.decode(Files.readAllBytes(file)).strip());
    }

    /** Whether clients can send this token after {@code Bearer}: it is one line of printable ASCII. */
    public boolean fitsHeader() {
        return Secrets.fitsHeader(new String(secret, StandardCharsets.UTF_8));
    }

    /** Returns whether an Authorization header carries this token, using a constant-time comparison. */
    boolean matches(String authorization) {
        Matcher given = AUTHORIZATION.matcher(authorization.strip());
        return given.matches()
                && switch (given.group(1).toLowerCase(Locale.ROOT)) {
                    case "bearer" -> isSecret(given.group(2));
                    case "basic" -> password(given.group(2)).filter(this::isSecret).isPresent();
                    default -> false;
                };
    }

    private boolean isSecret(String text) {
        return MessageDigest.isEqual(secret, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Decodes Basic credentials and returns the part after the first colon (RFC 7617 §2). */
    private static Optional<String> password(String userAndPassword) {
        try {
            String text = new String(Base64.getDecoder().decode(userAndPassword), StandardCharsets.UTF_8);
            int colon = text.indexOf(':');
            return colon < 0 ? Optional.empty() : Optional.of(text.substring(colon + 1));
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof BearerToken token && MessageDigest.isEqual(secret, token.secret);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(secret);
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "BearerToken";
    }
}
