package io.timecoin.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * One local network serves wallets, survives faults, and is recovered from a lost quorum. Each group of tests also
 * passes alone.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Order(1)
class LocalChainIT {
    /** The faults cost a voter its locks twice, and by default the second loss would keep it mute for an hour. */
    private static final String FREQUENT_SETTLES = "env: [{name: TIME_SETTLE_INTERVAL, value: 10s}]";

    private final Timenet timenet;

    LocalChainIT(@TempDir Path folder) {
        timenet = new Timenet(folder);
    }

    @BeforeAll
    void bringUp() throws IOException {
        String manifest =
                Files.readString(timenet.testnet()).replace("replicas: 1}", "replicas: 1, " + FREQUENT_SETTLES + "}");
        timenet.up(Files.writeString(timenet.file("network.yaml"), manifest)).succeeded();
    }

    @AfterAll
    void takeDown() {
        timenet.down();
    }

    @Nested
    @Order(1)
    class Wallets extends WalletScenarios {
        Wallets() {
            super(timenet);
        }
    }

    @Nested
    @Order(2)
    class Faults extends FaultScenarios {
        Faults() {
            super(timenet);
        }
    }

    /** Last, because it destroys two masternodes. */
    @Nested
    @Order(3)
    class Recovery extends RecoveryScenarios {
        Recovery() {
            super(timenet);
        }
    }
}
