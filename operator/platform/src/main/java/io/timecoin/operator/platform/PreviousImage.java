package io.timecoin.operator.platform;

import io.timecoin.crds.v1alpha1.status.RolloutOutcome;
import io.timecoin.crds.v1alpha1.status.RolloutRecord;
import io.timecoin.crds.v1alpha1.status.StableRevision;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the image that a manual rollback returns to. */
public final class PreviousImage {
    private PreviousImage() {}

    /**
     * Returns the most recent successfully rolled out image that differs from the desired one. The stable image comes
     * first: it differs while a rollout is in progress or has failed.
     */
    public static Optional<String> of(TimeNetworkStatus status, String wanted) {
        Stream<String> stable =
                Optional.ofNullable(status.stable()).map(StableRevision::image).stream();
        Stream<String> completed =
                status.history().stream()
                        .filter(record -> record.outcome() == RolloutOutcome.COMPLETE)
                        .map(RolloutRecord::image);
        return Stream.concat(stable, completed).filter(image -> !image.equals(wanted)).findFirst();
    }
}
