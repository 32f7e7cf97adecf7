package io.timecoin.e2e.kubernetes;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The defect of {@link FaultyReleases#CRASHES_LATER}. It runs in the node. */
public final class LateCrash {
    private static final long MINUTES = 3;
    private static final int EXIT_CODE = 70;

    private LateCrash() {}

    /** Makes this process end without its shutdown hooks after three minutes. */
    public static void arm() {
        CompletableFuture.delayedExecutor(MINUTES, TimeUnit.MINUTES)
                .execute(() -> Runtime.getRuntime().halt(EXIT_CODE));
    }
}
