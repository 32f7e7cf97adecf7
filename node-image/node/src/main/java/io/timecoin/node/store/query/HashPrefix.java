package io.timecoin.node.store.query;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import java.util.regex.Pattern;

/**
 * The first digits of a hash, as tables and logs abbreviate it.
 *
 * @param hex 6 to 64 hex digits in lower case; fewer would match at random on any long chain
 */
public record HashPrefix(String hex) {
    private static final Pattern FORM = Pattern.compile("[0-9a-f]{6,64}");

    /** Digits that the key of every index has: some store only the first bytes of a hash. */
    private static final int KEY_DIGITS = 32;

    /** Throws {@link IllegalArgumentException} for text of another form. */
    public HashPrefix {
        if (!FORM.matcher(hex).matches()) {
            throw new IllegalArgumentException("must be 6 to 64 hex digits");
        }
    }

    public boolean matches(Hash hash) {
        return hash.toHex().startsWith(hex);
    }

    /** Returns a key at or before those of all matching hashes, in an index that is sorted by hash. */
    public Bytes firstKey() {
        String digits = keyDigits();
        return Bytes.fromHex(digits.length() % 2 == 0 ? digits : digits + "0");
    }

    /** Whether a key of such an index may belong to a matching hash. */
    public boolean admits(Bytes key) {
        return key.toHex().startsWith(keyDigits());
    }

    private String keyDigits() {
        return hex.substring(0, Math.min(KEY_DIGITS, hex.length()));
    }
}
