package io.timecoin.operator.rollout.text;

/** The words for a pause on request, each with the command that ends it. */
public final class PauseText {
    /** How to end a pause on request: with the CLI, and without it. */
    public static final String ADVICE = "run timenet resume, or set spec.rollout.paused to false";

    /** What a paused change waits for. */
    public static final String END = "the pause to end: " + ADVICE;

    /** Describes a pause that holds no change yet. */
    public static final String NOTICE = "rollouts are paused; to resume them, " + ADVICE;

    private PauseText() {}
}
