package io.timecoin.operator.rollout.network;

/** The state of a masternode's container or process, as the platform reports it. */
public sealed interface ContainerState {

    /** The container is running. */
    record Running() implements ContainerState {}

    /**
     * The container is starting, or failing to start.
     *
     * @param reason the Kubernetes reason, such as {@link #CRASH_LOOP} or {@code ImagePullBackOff}, optionally followed
     *     by a colon and details
     */
    record Waiting(String reason) implements ContainerState {
        public boolean isCrashLoop() {
            return reason.startsWith(CRASH_LOOP);
        }

        /** Returns the Kubernetes reason without the details. */
        public String name() {
            int colon = reason.indexOf(':');
            return colon < 0 ? reason : reason.substring(0, colon);
        }

        /** Returns the details as a message suffix; may be empty. */
        public String detail() {
            String detail = reason.substring(name().length());
            return detail.isEmpty() ? "" : "; " + detail.substring(1).strip();
        }
    }

    /**
     * The container does not exist, or is stopped and not being restarted.
     *
     * @param reason a human-readable cause
     */
    record Stopped(String reason) implements ContainerState {}

    /**
     * The platform refuses to create the container, because of a quota or a policy.
     *
     * @param message the platform's error message
     */
    record Refused(String message) implements ContainerState {}

    /** The reason of a container that crashes repeatedly. */
    String CRASH_LOOP = "CrashLoopBackOff";
}
