package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs {@code timenet load} for exactly as long as an action takes. */
public final class Load {
    /** The timeout of an integration test, so that the action ends the load. */
    private static final int MAX_SECONDS = 900;

    private Load() {}

    /** The {@code timenet} arguments for a load of {@code rate} payments per second. */
    public static String[] arguments(int rate) {
        return new String[] {"load", "--until-eof", "--rate=" + rate, "--seconds=" + MAX_SECONDS};
    }

    /**
     * Runs the action under a load that was started with {@link #arguments}. Fails if the load ended first, a payment
     * was lost, or a coin was spent twice.
     */
    public static void during(StartedCommand load, Runnable action) {
        try (load) {
            load.awaitLine("paying");
            action.run();
            assertThat(load.finish().succeeded().output())
                    .as("the load must last until its action has ended")
                    .contains("stopped early")
                    .as("the report of the load")
                    .containsPattern("lost +0");
        }
    }
}
