package io.timecoin.node.wire.codec;

import com.fasterxml.jackson.core.JsonParser;
import io.timecoin.node.wire.LineFault;

/** Aborts the parsing of an invalid line. It has no stack trace, because a peer controls how often it is thrown. */
final class MessageParseException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final LineFault fault;

    private MessageParseException(LineFault fault, String detail) {
        super(detail, null, false, false);
        this.fault = fault;
    }

    LineFault fault() {
        return fault;
    }

    /** Creates an exception for the parser's current token, prefixing the message with its JSON pointer. */
    static MessageParseException at(JsonParser in, LineFault fault, String problem) {
        String place = in.getParsingContext().pathAsPointer().toString();
        return new MessageParseException(fault, place.isEmpty() ? problem : place + ": " + problem);
    }

    static MessageParseException tooHeavy(long limit) {
        return new MessageParseException(
                LineFault.TOO_HEAVY, "the message takes more than " + limit + " bytes of heap");
    }

    static MessageParseException badField(JsonParser in, String problem) {
        return at(in, LineFault.BAD_FIELD, problem);
    }
}
