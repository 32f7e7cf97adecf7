package io.timecoin.api.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Parses Kubernetes-style durations: {@code 600ms}, {@code 10s}, {@code 1m30s}, {@code 1.5 h}. */
public final class Durations {
    private static final Pattern PART = Pattern.compile("([0-9]{1,9}(?:[.][0-9]{1,3})?) ?(ms|s|m|h) ?");

    private static final Pattern FORM = Pattern.compile("(" + PART + ")+");

    private Durations() {}

    /**
     * Parses a duration, truncated to milliseconds.
     *
     * @throws IllegalArgumentException for any other text; the message shows the expected format
     */
    public static Duration parse(String text) {
        if (!FORM.matcher(text).matches()) {
            throw new IllegalArgumentException("\"" + text + "\" is not a duration such as 600ms, 10s, 1m30s or 1h");
        }
        return PART.matcher(text).results().map(Durations::part).reduce(Duration.ZERO, Duration::plus);
    }

    /** Like {@link #parse}, but also refuses zero. */
    public static Duration parsePositive(String text) {
        Duration length = parse(text);
        if (length.isZero()) {
            throw new IllegalArgumentException("\"" + text + "\" is not longer than zero");
        }
        return length;
    }

    private static Duration part(MatchResult part) {
        long unit =
                switch (part.group(2)) {
                    case "ms" -> 1;
                    case "s" -> 1_000;
                    case "m" -> 60_000;
                    default -> 3_600_000;
                };
        return Duration.ofMillis(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit)).longValue());
    }
}
