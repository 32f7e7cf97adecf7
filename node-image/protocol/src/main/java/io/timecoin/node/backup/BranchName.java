package io.timecoin.node.backup;

import io.timecoin.node.chain.BincodeReader;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names the log of one branch after the block that begins it: the newest rewind or recovery block, or else the genesis.
 *
 * @param hash the first 16 digits of that block's hash
 */
public record BranchName(long height, String hash) {
    private static final int DIGITS = 16;
    private static final Pattern TEXT = Pattern.compile("(0|[1-9]\\d{0,11})-([0-9a-f]{16})");

    public static BranchName of(BlockId first) {
        return new BranchName(first.height(), first.hash().toHex().substring(0, DIGITS));
    }

    /** Parses {@link #toString}; empty for any other text. */
    public static Optional<BranchName> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches()
                ? Optional.of(new BranchName(Long.parseLong(parts.group(1)), parts.group(2)))
                : Optional.empty();
    }

    static BranchName read(BincodeReader in) {
        return parse(in.text()).orElseThrow(() -> in.malformed("the name of a branch is invalid"));
    }

    @Override
    public String toString() {
        return height + "-" + hash;
    }
}
