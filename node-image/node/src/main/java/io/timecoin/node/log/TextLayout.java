package io.timecoin.node.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.event.KeyValuePair;

/** Formats text lines, in UTC: {@code 2026-11-20T10:00:02.031Z INFO chain block committed height=5 hash=9f…}. */
final class TextLayout extends LayoutBase<ILoggingEvent> {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    @Override
    public String doLayout(ILoggingEvent event) {
        StringBuilder line = new StringBuilder(timestamp(event));
        line.append(' ').append(event.getLevel().levelStr);
        line.append(" ".repeat(6 - event.getLevel().levelStr.length()));
        line.append(event.getLoggerName()).append(' ').append(event.getFormattedMessage());
        for (KeyValuePair field : fields(event)) {
            line.append(' ').append(field.key).append('=').append(quoted("" + field.value));
        }
        line.append('\n');
        Optional.ofNullable(event.getThrowableProxy()).ifPresent(cause -> append(line, cause));
        return line.toString();
    }

    static String timestamp(ILoggingEvent event) {
        return TIME.format(Instant.ofEpochMilli(event.getTimeStamp()));
    }

    static List<KeyValuePair> fields(ILoggingEvent event) {
        return Optional.ofNullable(event.getKeyValuePairs()).orElse(List.of());
    }

    /** Quotes a value that is not a single token, so that it cannot be mistaken for another field. */
    private static String quoted(String value) {
        boolean word = !value.isEmpty() && value.chars().noneMatch(TextLayout::needsQuotes);
        return word ? value : '"' + value.replace('"', '\'') + '"';
    }

    private static boolean needsQuotes(int character) {
        return character <= ' ' || character == '"' || character == '=';
    }

    private static void append(StringBuilder line, IThrowableProxy cause) {
        line.append(ThrowableProxyUtil.asString(cause));
    }
}
