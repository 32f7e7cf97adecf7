package io.timecoin.timecli.wallet.session;

import io.timecoin.cli.CommandException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * Holds the inclusive time range of a history query.
 *
 * @param from the first instant in it
 * @param to the last instant in it
 */
public record TimeRange(Optional<Instant> from, Optional<Instant> to) {
    /** Parses dates, which mean whole days in UTC, or timestamps with an offset. */
    public static TimeRange parse(Optional<String> from, Optional<String> to) {
        TimeRange range =
                new TimeRange(
                        from.map(text -> instant(text, LocalTime.MIN)), to.map(text -> instant(text, LocalTime.MAX)));
        if (range.startsAfter(range.to())) {
            throw CommandException.badInput("--from is later than --to");
        }
        return range;
    }

    private static Instant instant(String text, LocalTime ofDay) {
        try {
            return text.contains("T")
                    ? OffsetDateTime.parse(text).toInstant()
                    : LocalDate.parse(text).atTime(ofDay).toInstant(ZoneOffset.UTC);
        } catch (DateTimeParseException e) {
            throw CommandException.badInput(
                    "\"" + text + "\" is not a date such as 2026-01-31 or a time such as 2026-01-31T12:00:00Z");
        }
    }

    /** An unknown time counts as inside: a row too many is better than one missing. */
    public boolean contains(Optional<Instant> time) {
        return !startsAfter(time) && time.flatMap(known -> to.filter(known::isAfter)).isEmpty();
    }

    public boolean startsAfter(Optional<Instant> time) {
        return time.flatMap(known -> from.filter(known::isBefore)).isPresent();
    }
}
