package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class MachineLockTest {
    private final MachineLock lock = new MachineLock();

    @Test
    void aTestIsAloneOnlyAfterTheOthersIncludingThoseThatStartedMeanwhile() throws Exception {
        MachineLock.Share earlier = lock.share();
        FutureTask<?> alone = blockedInUpgrade(lock.share());
        MachineLock.Share later = lock.share();

        earlier.close();
        assertThat(alone).isNotDone();

        later.close();
        alone.get();
    }

    @Test
    void twoTestsThatMustBeAloneTakeTurns() throws Exception {
        MachineLock.Share other = lock.share();
        MachineLock.Share first = lock.share();
        FutureTask<?> firstAlone = blockedInUpgrade(first);
        FutureTask<?> secondAlone = blockedInUpgrade(lock.share());

        other.close();
        firstAlone.get();
        assertThat(secondAlone).isNotDone();

        first.close();
        secondAlone.get();
    }

    @Test
    void noClassStartsWhileATestIsAlone() throws Exception {
        MachineLock.Share alone = lock.share();
        alone.awaitExclusive();
        FutureTask<?> started = blockedIn(lock::share);

        alone.close();
        started.get();
    }

    private static FutureTask<?> blockedInUpgrade(MachineLock.Share share) {
        return blockedIn(() -> {
            share.awaitExclusive();
            return share;
        });
    }

    /** Starts a call on another thread, and asserts that it blocks. */
    private static FutureTask<?> blockedIn(Callable<?> call) {
        FutureTask<?> task = new FutureTask<>(call);
        Thread thread = Thread.ofPlatform().daemon().start(task);
        Eventually.await(
                "the call to block or return", () -> task.isDone() || thread.getState() == Thread.State.WAITING);
        assertThat(task).isNotDone();
        return task;
    }
}
