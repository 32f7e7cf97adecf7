package io.timecoin.operator.rollout.network;

import java.util.Optional;

/** The result of checking one pool's settings with the image of a rollout. */
public sealed interface PreflightResult {
    /** The image accepts the settings. */
    record Passed() implements PreflightResult {}

    /**
     * No masternode of the pool could start.
     *
     * @param message the node's own configuration error, or why the image was not found; one line
     */
    record Failed(String message) implements PreflightResult {}

    /**
     * The check gave no verdict on the revision, for example because of a quota or an older image.
     *
     * @param reason one line
     */
    record Skipped(String reason) implements PreflightResult {}

    /**
     * The check cannot start yet, for a cause that may pass, such as a host that an autoscaler has yet to add.
     *
     * @param reason one line, which explains the skip if the preflight times out
     */
    record Delayed(String reason) implements PreflightResult {}

    /**
     * The check has a host, which does not have the image yet, and keeps trying to pull it.
     *
     * @param error why the last attempt failed, in one line; empty during an attempt, or if the host does not say
     * @param isPulledAtEveryStart whether a masternode needs the registry even on a host that has the image
     * @param obstacle why the host has not come as far as the pull, such as a Pod without a network; one line
     */
    record Pulling(Optional<String> error, boolean isPulledAtEveryStart, Optional<String> obstacle)
            implements PreflightResult {
        /** Creates the result of a host that names no obstacle. */
        public Pulling(Optional<String> error, boolean isPulledAtEveryStart) {
            this(error, isPulledAtEveryStart, Optional.empty());
        }
    }

    /** The host has the image, and the check has started. */
    record Running() implements PreflightResult {}
}
