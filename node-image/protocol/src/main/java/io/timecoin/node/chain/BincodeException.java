package io.timecoin.node.chain;

/** Thrown for malformed binary data. The message gives the offset and the reason. */
public final class BincodeException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    BincodeException(String message) {
        super(message);
    }
}
