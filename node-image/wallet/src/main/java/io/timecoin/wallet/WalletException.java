package io.timecoin.wallet;

/** Reports a wallet error that the user can fix. The failed operation changed nothing. */
public final class WalletException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Reason reason;

    /** The machine-readable cause of the error. */
    public enum Reason {
        /** The file does not exist, or already exists. */
        FILE,
        WRONG_PASSPHRASE,
        /** The file is not a wallet, or is corrupt. */
        DAMAGED,
        /** Another process has the wallet open, or is spending its coins. */
        IN_USE,
        /** The recovery phrase, passphrase, key, address or amount is invalid. */
        BAD_INPUT,
        INSUFFICIENT_FUNDS,
        /**
         * The node cannot confirm a payment or a cursor: it is behind or pruned, sees no quorum, or a rewind has
         * dropped it.
         */
        UNCONFIRMED,
        /** A cursor names a block that a rewind has dropped. */
        DROPPED_BRANCH
    }

    /**
     * @param message what is wrong and what to do
     */
    public WalletException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public WalletException(Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
