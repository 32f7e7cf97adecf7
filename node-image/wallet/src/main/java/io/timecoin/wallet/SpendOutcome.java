package io.timecoin.wallet;

/** The outcome of submitting a signed transaction. */
public sealed interface SpendOutcome {
    /** A quorum has approved it. */
    record Final() implements SpendOutcome {}

    /** It may still become final. The wallet keeps it and reserves its coins. */
    record Pending(String reason) implements SpendOutcome {}

    /** It can never become final, and the wallet has dropped it. */
    record Failed(String reason) implements SpendOutcome {}
}
