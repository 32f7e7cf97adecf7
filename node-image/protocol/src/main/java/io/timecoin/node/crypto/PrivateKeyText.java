package io.timecoin.node.crypto;

import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats Ed25519 private key files. It reads PKCS#8 in PEM (RFC 8410), OpenSSH keys and raw hex, and
 * ignores text around a PEM block.
 */
public final class PrivateKeyText {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);

    /** Unicode whitespace, and escaped line breaks as JSON and shells write them. */
    private static final Pattern BLANK = Pattern.compile("[\\s\\p{Z}\\uFEFF]|\\\\[nr]");

    /** The secret, optionally followed by the public key. */
    private static final Pattern HEX = Pattern.compile("(?:0x)?((?:[0-9a-fA-F]{64}){1,2})");

    private static final Pattern OPENSSH_PUBLIC = Pattern.compile("\\s*ssh-[a-z0-9-]+ AAAA.*", Pattern.DOTALL);

    private PrivateKeyText() {}

    /**
     * Parses a private key.
     *
     * @return its {@link Ed25519#SEED_LENGTH} secret bytes
     * @throws IllegalArgumentException unless there is exactly one valid key, or if an embedded public key does not
     *     match; the message says what to do and contains no secret
     */
    public static Bytes parse(String text) {
        List<MatchResult> blocks = BLOCK.matcher(text).results().toList();
        List<MatchResult> secrets = blocks.stream().filter(block -> block.group(1).endsWith("PRIVATE KEY")).toList();
        if (secrets.size() > 1) {
            throw new IllegalArgumentException("%d private keys; keep only the one to use".formatted(secrets.size()));
        }
        if (!secrets.isEmpty()) {
            return ofBlock(secrets.getFirst().group(1), secrets.getFirst().group(2));
        }
        if (!blocks.isEmpty() || OPENSSH_PUBLIC.matcher(text).matches()) {
            String kind = blocks.isEmpty() ? "PUBLIC KEY" : blocks.getFirst().group(1);
            throw new IllegalArgumentException(
                    "not a private key but a " + kind.toLowerCase(Locale.ROOT) + "; use the matching private key");
        }
        return ofHex(BLANK.matcher(text).replaceAll(""));
    }

    /** Formats the key as PEM, as {@code openssl genpkey -algorithm ed25519} does. */
    public static String format(Bytes seed) {
        byte[] pkcs8 = PrivateKeyEncoding.toPkcs8(seed).toArray();
        return "-----BEGIN PRIVATE KEY-----\n"
                + Base64.getEncoder().encodeToString(pkcs8)
                + "\n-----END PRIVATE KEY-----\n";
    }

    private static Bytes ofBlock(String kind, String base64) {
        return switch (kind) {
            case "PRIVATE KEY" -> PrivateKeyEncoding.ofPkcs8(decode(base64));
            case "OPENSSH PRIVATE KEY" -> PrivateKeyEncoding.ofOpenSsh(decode(base64));
            case "ENCRYPTED PRIVATE KEY" ->
                    throw new IllegalArgumentException(
                            "the key is encrypted, and no passphrase can be entered when a"
                                    + " masternode starts; `openssl pkey -in FILE -out NEW` decrypts it");
            default -> throw PrivateKeyEncoding.notEd25519();
        };
    }

    private static Bytes decode(String base64) {
        try {
            return Bytes.of(Base64.getDecoder().decode(BLANK.matcher(base64).replaceAll("")));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("not a private key in PEM: its base64 is damaged", e);
        }
    }

    private static Bytes ofHex(String text) {
        Matcher hex = HEX.matcher(text);
        if (!hex.matches()) {
            throw new IllegalArgumentException(
                    "not a private key in PEM (\"-----BEGIN PRIVATE KEY-----\" …" + " \"-----END PRIVATE KEY-----\")");
        }
        Bytes key = Bytes.fromHex(hex.group(1));
        Bytes seed = key.slice(0, Ed25519.SEED_LENGTH);
        return key.length() == Ed25519.SEED_LENGTH
                ? seed
                : PrivateKeyEncoding.requireMatchingPublicKey(seed, key.slice(Ed25519.SEED_LENGTH, key.length()));
    }
}
