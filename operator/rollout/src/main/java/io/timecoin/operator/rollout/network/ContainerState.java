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

        /** Whether it waits to start again after it has ended. */
        public boolean hasCrashed() {
            return isCrashLoop() || name().equals(RESTARTING);
        }

        /** Whether its image or an object that it needs is missing, which another revision may correct. */
        public boolean cannotStart() {
            return switch (name()) {
                case "CreateContainerConfigError", "ErrImagePull", "ImagePullBackOff", "InvalidImageName" -> true;
                default -> false;
            };
        }

        /** Whether it is being created, and the platform has named no obstacle. */
        public boolean isStarting() {
            return reason.equals("ContainerCreating") || reason.equals("PodInitializing");
        }

        /** Whether its Pod is being deleted, so that another one will follow. */
        public boolean isTerminating() {
            return name().equals("Terminating");
        }

        /** Whether no host can take its Pod. */
        public boolean isUnschedulable() {
            return name().equals("Unschedulable");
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
     * @param isByOwner whether its owner keeps it down, so that it does not return by itself
     */
    record Stopped(String reason, boolean isByOwner) implements ContainerState {
        public Stopped(String reason) {
            this(reason, false);
        }

        /** Returns the state of a local masternode after {@code timenet stop}. */
        public static Stopped byOwner() {
            return new Stopped("stopped by timenet stop", true);
        }
    }

    /**
     * The platform refuses to create the container, because of a quota or a policy.
     *
     * @param message the platform's error message
     */
    record Refused(String message) implements ContainerState {}

    /** The reason of a container that crashes repeatedly. */
    String CRASH_LOOP = "CrashLoopBackOff";

    /** The reason of a container that has just ended, and is not in its back-off yet. */
    String RESTARTING = "Restarting";
}
