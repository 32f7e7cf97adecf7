package io.timecoin.node.rpc.jsonrpc;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.node.rpc.http.Json;

/** Signals a failed call, which is returned to the client as a JSON-RPC error. */
public final class CallException extends Exception {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final String reason;

    /** @param message tells the client what is wrong and how to fix it */
    public CallException(ErrorCode code, String message) {
        this(code, code.name(), message);
    }

    /**
     * @param reason a machine-readable reason from a fixed list, such as {@code FEE_BELOW_RATE}
     * @param message tells the client what is wrong and how to fix it
     */
    public CallException(ErrorCode code, String reason, String message) {
        // Not a bug, so no stack trace: under overload it would cost more than the rejection.
        super(message, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
        this.code = code;
        this.reason = reason;
    }

    ObjectNode toJson() {
        ObjectNode error = Json.object().put("code", code.code()).put("message", getMessage());
        error.putObject("data").put("reason", reason);
        return error;
    }
}
