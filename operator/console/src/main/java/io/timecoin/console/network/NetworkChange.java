package io.timecoin.console.network;

import java.util.Arrays;
import java.util.Optional;

/** Lists the rollout operations that the console offers. */
public enum NetworkChange {
    /** Pauses the rollout, so that no further wave begins. */
    PAUSE("pause"),
    /** Resumes a paused rollout. */
    RESUME("resume"),
    /** Promotes a rollout that is held at its canaries. */
    PROMOTE("promote"),
    /** Undoes a pending change, or else returns to the previous image. */
    ROLL_BACK("roll-back");

    private final String text;

    NetworkChange(String text) {
        this.text = text;
    }

    /** Returns its name in request paths, and in requests to the operator. */
    public String text() {
        return text;
    }

    /** Returns the operation with this name. */
    public static Optional<NetworkChange> of(String text) {
        return Arrays.stream(values()).filter(change -> change.text.equals(text)).findFirst();
    }
}
