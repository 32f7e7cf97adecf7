package io.timecoin.operator.rollout.network;

/** What a platform knows about the run of the user's check that the stored status asks for. Texts are one line. */
public sealed interface CheckJobResult {
    /** It has not ended, or has yet to start. */
    record Pending() implements CheckJobResult {}

    /**
     * Its container has exited.
     *
     * @param message the name of the Job, the exit code and the termination message
     */
    record Exited(int code, String message) implements CheckJobResult {}

    /** It cannot start, or has ended without an exit code. */
    record NoVerdict(String reason) implements CheckJobResult {}

    /** The platform runs no Jobs. */
    record Unsupported() implements CheckJobResult {}
}
