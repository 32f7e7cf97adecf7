package io.timecoin.node.wire;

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
