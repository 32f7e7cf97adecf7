package io.timecoin.e2e;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The beginning of {@link TourIT}, and the only integration test of the quick run. */
class FirstStepsIT {
    private final Timenet timenet;

    FirstStepsIT(@TempDir Path folder) {
        timenet = new Timenet(folder);
    }

    @AfterEach
    void takeDown() {
        timenet.down();
    }

    @Test
    void aNetworkStartsTakesPaymentsAndIsUpgraded() throws IOException {
        new Tour(timenet).followThrough("./timenet upgrade");
    }
}
