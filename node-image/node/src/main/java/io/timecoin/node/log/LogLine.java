package io.timecoin.node.log;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.peers.api.PeerInfo;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/** Builds one structured log line from a message and fields, sanitizing text that peers control. */
final class LogLine {
    /** Maximum length of a text field, in characters: enough to recognise it. */
    static final int MAX_TEXT = 200;

    /** Characters that could end a line, control a terminal or change the text direction. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]");

    private final LoggingEventBuilder event;

    private LogLine(LoggingEventBuilder event) {
        this.event = event;
    }

    static LogLine at(Level level, Logger log) {
        return new LogLine(log.atLevel(level));
    }

    LogLine with(String field, long value) {
        return add(field, value);
    }

    LogLine with(String field, boolean value) {
        return add(field, value);
    }

    LogLine with(String field, Hash hash) {
        return add(field, hash.toHex());
    }

    /** Adds a duration in milliseconds, with microsecond precision. */
    LogLine with(String field, Duration duration) {
        // A double is printed with an exponent from ten million on.
        BigDecimal millis = BigDecimal.valueOf(TimeUnit.MICROSECONDS.convert(duration), 3).stripTrailingZeros();
        return add(field + "Millis", millis.setScale(Math.max(1, millis.scale())));
    }

    LogLine with(String field, Enum<?> value) {
        return add(field, value.name());
    }

    /** Adds untrusted text: it is truncated, and unprintable characters become '?'. */
    LogLine with(String field, String text) {
        String cut = text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) + "…" : text;
        return add(field, UNPRINTABLE.matcher(cut).replaceAll("?"));
    }

    /** Adds a peer's name, address and connection direction, and its node ID once authenticated. */
    LogLine with(PeerInfo peer) {
        LogLine line =
                with("peer", peer.name())
                        .with("address", peer.address().toString())
                        .with("direction", peer.direction());
        return peer.nodeId().map(id -> line.with("nodeId", id.toHex())).orElse(line);
    }

    private LogLine add(String field, Object value) {
        return new LogLine(event.addKeyValue(field, value));
    }

    void log(String what) {
        event.log(what);
    }
}
