package io.timecoin.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.core.NodeReport;
import io.timecoin.node.crypto.Hash;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class OldGarbageTest {
    private final AtomicInteger collections = new AtomicInteger();
    private final OldGarbage garbage = new OldGarbage(collections::incrementAndGet);

    @Test
    void isCollectedOnceWhenALongSyncIsOver() {
        sync(OldGarbage.WORTH_COLLECTING);
        assertThat(collections).hasValue(1);

        sync(1);
        assertThat(collections).hasValue(1);
    }

    @Test
    void shortSyncsNeverAddUp() {
        for (int i = 0; i < 3; i++) {
            sync(OldGarbage.WORTH_COLLECTING - 1);
        }

        assertThat(collections).hasValue(0);
    }

    @Test
    void isCollectedOnceWhenManyPaymentsAreOverAndNotBefore() {
        slot(OldGarbage.NOTICES_WORTH_COLLECTING);
        slot(1);
        assertThat(collections).hasValue(0);

        slot(0);
        slot(0);

        assertThat(collections).hasValue(1);
    }

    private void slot(int notices) {
        for (int i = 0; i < notices; i++) {
            garbage.changed();
        }
        garbage.notice(new NodeReport.BlockCommitted(1, Hash.ZERO, 0, 3, Duration.ZERO, false));
    }

    private void sync(int blocks) {
        for (int height = 1; height <= blocks; height++) {
            garbage.notice(new NodeReport.BlockSynced(height, Hash.ZERO));
        }
        garbage.notice(new NodeReport.SyncFinished(blocks));
    }
}
