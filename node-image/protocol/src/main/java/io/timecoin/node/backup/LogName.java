package io.timecoin.node.backup;

import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Sha256;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The name of an object in a log. It includes a digest of the content, so no write replaces an object with another one.
 * Names sort alike as values and as text.
 *
 * @param height of the newest block in the log once this object is in it
 * @param number grows with each object of a writer: the time in milliseconds since 1970, unless its clock went back
 * @param digest the first 16 digits of the content's SHA-256
 */
public record LogName(long height, long number, String digest, Kind kind) implements Comparable<LogName> {
    /**
     * How many blocks below a full copy the entries still count. A mirror that lags may upload a payment under a lower
     * height than that of a copy which was made before the payment was final.
     */
    private static final int OVERLAP_BLOCKS = 16;

    private static final int DIGITS = 16;
    private static final Pattern TEXT = Pattern.compile("(\\d{12})-(\\d{13})-([0-9a-f]{16})(\\..*)");

    /** What an object holds. */
    public enum Kind {
        /** A {@link LogEntry}. */
        ENTRY(".log"),
        /** The network's encrypted keys. */
        KEYS(".keys.json.gz.age");

        private final String suffix;

        Kind(String suffix) {
            this.suffix = suffix;
        }
    }

    /** Names an object with this content. */
    public static LogName of(long height, long number, Bytes content, Kind kind) {
        return new LogName(height, number, digestOf(content), kind);
    }

    /** Returns the {@link #digest} of an object with this content. */
    public static String digestOf(Bytes content) {
        return Sha256.hash(content).toHex().substring(0, DIGITS);
    }

    /** Parses {@link #toString}; empty for any other text. */
    public static Optional<LogName> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Stream.of(Kind.values())
                .filter(kind -> kind.suffix.equals(parts.group(4)))
                .findFirst()
                .map(kind ->
                        new LogName(
                                Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)), parts.group(3), kind));
    }

    public boolean isEntry() {
        return kind == Kind.ENTRY;
    }

    /** Whether a restore from a full copy of this height reads the entry, which must then not be deleted. */
    public boolean isNeededWith(long copyHeight) {
        return height >= copyHeight - OVERLAP_BLOCKS;
    }

    @Override
    public int compareTo(LogName other) {
        return Comparator.comparingLong(LogName::height)
                .thenComparingLong(LogName::number)
                .thenComparing(LogName::digest)
                .compare(this, other);
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%012d-%013d-%s%s", height, number, digest, kind.suffix);
    }
}
