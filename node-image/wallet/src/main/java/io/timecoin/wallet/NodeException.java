package io.timecoin.wallet;

/** Thrown when a {@link WalletNode} gives no usable response. A transaction being submitted may still have arrived. */
public final class NodeException extends Exception {
    private static final long serialVersionUID = 1L;

    public NodeException(String message) {
        super(message);
    }

    public NodeException(String message, Throwable cause) {
        super(message, cause);
    }
}
