package io.timecoin.e2e;

import static io.timecoin.e2e.HostPackages.NEXT;
import static io.timecoin.e2e.HostPackages.RELEASED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a chain whose owners are far apart and do not coordinate their upgrades. */
@Order(Integer.MAX_VALUE - 2)
class ThreeOwnersIT {
    /** Missed slots depend on timing, so they are checked only on an idle machine. */
    private static final boolean IS_IDLE = Boolean.getBoolean("machine.idle");

    /** The system property owners.rounds sets the number of upgrades, 1 by default. */
    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES) // includes the wait for the other classes
    void threeDistantOwnersUpgradeAtOneMomentAndSurviveAnOutage(@TempDir Path own, MachineLock.Share machine)
            throws IOException, InterruptedException {
        try (ThreeOwners owners = new ThreeOwners(own, HostPackages.create(own))) {
            try {
                owners.start(RELEASED);
                // Short of CPU, the chain stalls under payments, and nodes stop without a grant.
                machine.awaitExclusive();
                owners.awaitAll();
                owners.underPayments(() -> {
                    upgrade(owners);
                    owners.outage();
                });
            } catch (AssertionError | RuntimeException failure) {
                FailureReports.write("ThreeOwnersIT", owners, failure);
                throw failure;
            }
        }
    }

    private static void upgrade(ThreeOwners owners) {
        long missed = owners.chain().missedSlots();

        for (int round = 1; round <= Integer.getInteger("owners.rounds", 1); round++) {
            owners.upgrade("time-node:1.8." + round % 2, round % 2 == 1 ? NEXT : RELEASED);

            if (IS_IDLE) {
                assertThat(owners.chain().missedSlots()).as("missed slots after round %d", round).isEqualTo(missed);
            }
        }
    }
}
