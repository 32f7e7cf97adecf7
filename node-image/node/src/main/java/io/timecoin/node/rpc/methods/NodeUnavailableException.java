package io.timecoin.node.rpc.methods;

/**
 * Signals that the node cannot respond now, for example during shutdown. Clients get the message with status 503, or as
 * a JSON-RPC error.
 */
public final class NodeUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String message;

    /**
     * @param message the reason, shown to the client
     */
    public NodeUnavailableException(String message) {
        super(message);
        this.message = message;
    }

    @Override
    public String getMessage() {
        return message;
    }
}
