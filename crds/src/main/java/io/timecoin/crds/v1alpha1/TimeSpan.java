package io.timecoin.crds.v1alpha1;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.timecoin.api.text.Durations;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * A Kubernetes-style duration, such as {@code 500ms}, {@code 2s}, {@code 1m30s} or {@code 1.5 h}. Spans of the same
 * length are equal, however they were written.
 *
 * @param duration the length, in whole milliseconds, not negative
 */
public record TimeSpan(Duration duration) {

    /** The pattern in the CRD schema. Six digits limit each part to about a century. */
    public static final String PATTERN = "^([0-9]{1,6}([.][0-9]{1,3})? ?(ms|s|m|h) ?){1,4}$";

    /** Maximum length of the text, in characters. */
    public static final int MAX_LENGTH = 20;

    private static final long MAX_NUMBER = 999_999;
    private static final Pattern FORM = Pattern.compile(PATTERN);

    public TimeSpan {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("a time span cannot be negative: " + duration);
        }
        duration = Duration.ofMillis(duration.toMillis());
    }

    /**
     * Parses a duration such as {@code 10m}.
     *
     * @throws IllegalArgumentException if the text is malformed; the message shows the expected format
     */
    @JsonCreator
    public static TimeSpan parse(String text) {
        if (!FORM.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" is not a duration: write numbers and ms, s, m or h, such as 10m or 1m30s");
        }
        return new TimeSpan(Durations.parse(text));
    }

    public static TimeSpan ofSeconds(long seconds) {
        return new TimeSpan(Duration.ofSeconds(seconds));
    }

    /** Formats the span in the largest unit that keeps it whole, or in several if that exceeds six digits. */
    @JsonValue
    @Override
    public String toString() {
        long millis = duration.toMillis();
        if (millis % 1_000 != 0) {
            return text(millis, "ms");
        }
        long seconds = millis / 1_000;
        if (seconds % 60 != 0 || seconds == 0) {
            return text(seconds, "s");
        }
        long minutes = seconds / 60;
        return minutes % 60 == 0 ? minutes / 60 + "h" : text(minutes, "m");
    }

    private String text(long number, String unit) {
        return number <= MAX_NUMBER
                ? number + unit
                : "%dh%dm%d.%03ds"
                        .formatted(
                                duration.toHours(),
                                duration.toMinutesPart(),
                                duration.toSecondsPart(),
                                duration.toMillisPart());
    }
}
