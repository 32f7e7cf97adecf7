package io.timecoin.wallet;

import io.timecoin.node.crypto.Hash;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The chain position up to which deposits were listed, written as {@code HEIGHT:POSITION:HASH}.
 *
 * @param position the index of a transaction in its block
 * @param block the block hash, used to detect a rewind; empty in a cursor of release 1.1.0, which cannot be checked
 */
public record DepositCursor(long height, int position, Optional<Hash> block) {
    private static final Pattern FORM = Pattern.compile("([0-9]{1,18}):([0-9]{1,9})(?::([0-9a-f]{64}))?");

    /**
     * Reads a cursor, with or without a hash.
     *
     * @throws IllegalArgumentException for any other text
     */
    public static DepositCursor parse(String text) {
        Matcher parts = FORM.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "a cursor has the form HEIGHT:POSITION:HASH, as wallet deposits prints it, not \"" + text + "\"");
        }
        return new DepositCursor(
                Long.parseLong(parts.group(1)),
                Integer.parseInt(parts.group(2)),
                Optional.ofNullable(parts.group(3)).map(Hash::fromHex));
    }

    DepositCursor in(Optional<Hash> hash) {
        return new DepositCursor(height, position, hash);
    }

    @Override
    public String toString() {
        return height + ":" + position + block.map(hash -> ":" + hash.toHex()).orElse("");
    }
}
