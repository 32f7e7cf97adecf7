package io.timecoin.operator.controller.objectstore;

/** A failed upload or download. The message is one line with the cause and the remedy, and never has a credential. */
public final class ObjectStoreException extends RuntimeException {
    /** The exit code of an upload that stored its backup, but found those of another network. A retry cannot help. */
    public static final int SHARED_PREFIX = 4;

    private static final int FAILED = 1;
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    ObjectStoreException(String message) {
        this(message, FAILED);
    }

    ObjectStoreException(String message, int exitCode) {
        super(oneLine(message));
        this.exitCode = exitCode;
    }

    ObjectStoreException(String message, Throwable cause) {
        this(message, cause, FAILED);
    }

    private ObjectStoreException(String message, Throwable cause, int exitCode) {
        super(oneLine(message), cause);
        this.exitCode = exitCode;
    }

    ObjectStoreException withPrefix(String text) {
        return new ObjectStoreException(text + getMessage(), this, exitCode);
    }

    /** Returns the exit code of the command: {@link #SHARED_PREFIX}, or else 1. */
    public int exitCode() {
        return exitCode;
    }

    static ObjectStoreException ofLocalFile(Exception cause) {
        return new ObjectStoreException(
                "cannot use a local file (%s): check the Pod's volumes and their free space".formatted(cause), cause);
    }

    private static String oneLine(String message) {
        return message.replaceAll("[\\s\\p{Cntrl}]+", " ");
    }
}
