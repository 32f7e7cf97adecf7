package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** One local network is upgraded, watched in the console, and scaled. Each group of tests also passes alone. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Order(1)
class LocalNetworkIT {
    private final Timenet timenet;

    LocalNetworkIT(@TempDir Path folder) {
        timenet = new Timenet(folder);
    }

    @BeforeAll
    void bringUp() {
        assertThat(timenet.up().succeeded().output()).contains("in a browser: http://127.0.0.1:");
    }

    @AfterAll
    void takeDown() {
        timenet.down();
    }

    @Nested
    @Order(1)
    class Rollout extends RolloutScenarios {
        Rollout() {
            super(timenet);
        }
    }

    @Nested
    @Order(2)
    class Buttons extends ConsoleButtonScenarios {
        Buttons() {
            super(timenet);
        }
    }

    @Nested
    @Order(3)
    class Console extends ConsoleScenarios {
        Console() {
            super(timenet);
        }
    }

    /** Last, because it replaces gold-0. */
    @Nested
    @Order(4)
    class Scaling extends ScalingScenarios {
        Scaling() {
            super(timenet);
        }
    }
}
