package io.timecoin.e2e;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The whole local tour. The rest of its page requires a cluster. */
@Order(1)
class TourIT {
    private final Timenet timenet;

    TourIT(@TempDir Path folder) {
        timenet = new Timenet(folder);
    }

    @AfterEach
    void takeDown() {
        timenet.down();
    }

    @Test
    void everyCommandDoesWhatThePageShows() throws IOException {
        new Tour(timenet).followThrough("./timenet down --data");
    }
}
