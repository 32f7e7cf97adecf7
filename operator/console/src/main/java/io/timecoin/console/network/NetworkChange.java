package io.timecoin.console.network;

import java.util.Arrays;
import java.util.Optional;

/** What a person can do to a rollout from the console. */
public enum NetworkChange {
    /** The wave in work ends, and no other begins. */
    PAUSE("pause"),
    /** A paused rollout goes on. */
    GO_ON("go-on"),
    /** A rollout that holds at its canaries continues. */
    PROMOTE("promote"),
    /** The last change of the image is taken back. */
    ROLL_BACK("roll-back");

    private final String text;

    NetworkChange(String text) {
        this.text = text;
    }

    /** The change that requests name so. */
    public static Optional<NetworkChange> of(String text) {
        return Arrays.stream(values()).filter(change -> change.text.equals(text)).findFirst();
    }
}
