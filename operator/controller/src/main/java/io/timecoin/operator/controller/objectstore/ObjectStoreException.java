package io.timecoin.operator.controller.objectstore;

/** A failed upload or download. The message is one line with the cause and the remedy, and never has a credential. */
public final class ObjectStoreException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ObjectStoreException(String message) {
        super(oneLine(message));
    }

    ObjectStoreException(String message, Throwable cause) {
        super(oneLine(message), cause);
    }

    static ObjectStoreException ofLocalFile(Exception cause) {
        return new ObjectStoreException(
                "cannot use a local file (%s): check the Pod's volumes and their free space"
                        .formatted(cause),
                cause);
    }

    private static String oneLine(String message) {
        return message.replaceAll("[\\s\\p{Cntrl}]+", " ");
    }
}
