package io.timecoin.wallet;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** The clock that a wallet uses to timestamp transactions and to sleep between polls. */
public interface Pace {
    Instant now();

    void sleep(Duration duration) throws InterruptedException;

    /** Returns an instance that reads this clock and sleeps in real time. */
    static Pace of(InstantSource clock) {
        return new Pace() {
            @Override
            public Instant now() {
                return clock.instant();
            }

            @Override
            public void sleep(Duration duration) throws InterruptedException {
                Thread.sleep(duration);
            }
        };
    }
}
