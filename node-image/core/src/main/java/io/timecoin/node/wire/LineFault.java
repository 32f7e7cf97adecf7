package io.timecoin.node.wire;

/** The reason a line could not be parsed as a message. Metrics use the constant names as labels. */
public enum LineFault {
    /** The line contains only whitespace. */
    EMPTY,
    NOT_UTF8,
    NOT_JSON,
    /** The message name is in neither protocol v1 nor its extensions. */
    UNKNOWN_MESSAGE,
    /** A field is missing, repeated, of the wrong type or out of range. */
    BAD_FIELD,
    /** A line, a string or a byte sequence exceeds its limit. */
    TOO_LONG,
    LIST_TOO_LONG,
    /** The parsed message would take more heap than a line of its length may. */
    TOO_HEAVY,
    /** The unfinished lines of all peers exceeded their limit, and this one was skipped. */
    NO_ROOM
}
