package io.timecoin.node.wire.codec;

import io.timecoin.node.wire.LineFault;
import io.timecoin.node.wire.Message;

/** The result of parsing a line. */
public sealed interface Parsed {
    record Ok(Message message) implements Parsed {}

    /**
     * The line is not an acceptable message.
     *
     * @param detail human-readable explanation of where the error is and what was expected
     */
    record Refused(LineFault fault, String detail) implements Parsed {}
}
