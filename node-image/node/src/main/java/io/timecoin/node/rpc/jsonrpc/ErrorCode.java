package io.timecoin.node.rpc.jsonrpc;

/** The JSON-RPC error codes (api.md). Those above -32,000 are Bitcoin Core's, which the reference node adopted. */
public enum ErrorCode {
    PARSE_ERROR(-32_700),
    INVALID_REQUEST(-32_600),
    METHOD_NOT_FOUND(-32_601),
    INVALID_PARAMETER(-32_602),
    /** A recovery step conflicts with the node's state. */
    RECOVERY_REFUSED(-32_007),
    /** The credential is valid, but does not allow this method. */
    FORBIDDEN(-32_006),
    /** The client exceeded a limit, such as its call rate; the call can be retried later. */
    LIMIT_EXCEEDED(-32_005),
    /** The node cannot serve the call now; it may succeed later. */
    BUSY(-32_004),
    /** The transaction violates a rule, and will never be accepted. */
    TRANSACTION_REFUSED(-26),
    /** The transaction pays a higher fee than the caller allows, and was not submitted. */
    MAX_FEE_EXCEEDED(-25),
    /** A value has the right type but is invalid, such as a negative height. */
    OUT_OF_RANGE(-8),
    /** The requested item, such as a block or a transaction, was not found. */
    NOT_FOUND(-5);

    private final int code;

    ErrorCode(int code) {
        this.code = code;
    }

    int code() {
        return code;
    }
}
