package io.timecoin.node.certificate.commit;

/** The result of verifying a peer's message. An invalid message yields a value, never an exception. */
public sealed interface Verification<T> {
    /** The message is valid. */
    record Ok<T>(T value) implements Verification<T> {}

    /**
     * The message is invalid and must not be used.
     *
     * @param sentence the error message, for logs
     */
    record Refused<T>(Refusal reason, String sentence) implements Verification<T> {}
}
