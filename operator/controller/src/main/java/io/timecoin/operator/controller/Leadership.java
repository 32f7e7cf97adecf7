package io.timecoin.operator.controller;

import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfiguration;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfigurationBuilder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Configures leader election, and ends the process when it stops being the leader, because the SDK would keep
 * reconciling beside the next one. The process restarts as a standby.
 *
 * <p>The client's elector checks its deadline only between attempts, and one attempt against a silent API server takes
 * minutes. A timer therefore enforces the deadline.
 */
final class Leadership {
    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);

    private static final String LEASE = "time-operator";

    /**
     * How long a standby replica waits for a lost leader. Masternodes run without the operator, and with the usual 15
     * seconds, Lease traffic dominated an idle operator's API requests.
     */
    private static final Duration LEASE_DURATION = Duration.ofSeconds(24);

    /**
     * A leader exits this long after its last renewal. That allows the next renewal one request that times out after 10
     * seconds, and the clocks of two hosts a difference of 4 seconds.
     */
    private static final Duration RENEW_DEADLINE = Duration.ofSeconds(20);

    /** How often the leader renews the Lease (twice within the deadline) and a standby replica polls it. */
    private static final Duration RETRY_PERIOD = Duration.ofSeconds(8);

    /** Runs a task after a delay, or at once if that is negative. */
    interface Timer {
        void schedule(Duration delay, Runnable task);
    }

    private final String identity = UUID.randomUUID().toString();
    private final AtomicLong renewals = new AtomicLong();
    private final Clock clock;
    private final Timer timer;
    private final Consumer<String> exit;
    private volatile boolean isShuttingDown;

    /**
     * @param exit ends the process for the given reason
     */
    Leadership(Clock clock, Timer timer, Consumer<String> exit) {
        this.clock = clock;
        this.timer = timer;
        this.exit = exit;
    }

    /** The timer has its own thread, which no stuck request can occupy. */
    static Leadership ofProcess() {
        ScheduledExecutorService thread =
                Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().name("lease-deadline").daemon().factory());
        return new Leadership(
                Clock.systemUTC(),
                (delay, task) -> {
                    var _ = thread.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
                },
                Leadership::halt);
    }

    /**
     * An orderly exit would deadlock: it stops the elector, whose lock is held by this thread or by a stuck request.
     */
    private static void halt(String reason) {
        LOG.error("{}, so the operator exits", reason);
        Runtime.getRuntime().halt(1);
    }

    /** Returns the election for the Lease in this namespace. Its client must have the {@link #interceptor}. */
    LeaderElectionConfiguration election(String namespace) {
        return LeaderElectionConfigurationBuilder.aLeaderElectionConfiguration(LEASE)
                .withLeaseNamespace(namespace)
                .withLeaseDuration(LEASE_DURATION)
                .withRenewDeadline(RENEW_DEADLINE)
                .withRetryPeriod(RETRY_PERIOD)
                .withIdentity(identity)
                .withLeaderCallbacks(new LeaderCallbacks(() -> {}, this::stoppedLeading, _ -> {}))
                .build();
    }

    /** Returns the interceptor that restarts the timer with each renewal. */
    Interceptor interceptor() {
        return new LeaseRenewals(identity, this::renewed);
    }

    /** Whether this process leads. The API server then answers it, or it would exit within seconds. */
    boolean isLeading() {
        return renewals.get() > 0 && !isShuttingDown;
    }

    /**
     * Announces an orderly shutdown, in which the elector stops. The Lease is not released, so a standby waits until it
     * expires. The timer keeps running, in case the shutdown hangs.
     */
    void expectShutdown() {
        isShuttingDown = true;
    }

    /** A standby counts from the time in the Lease, however late the API server confirmed it. */
    private void renewed(Instant renewTime) {
        long renewal = renewals.incrementAndGet();
        timer.schedule(
                Duration.between(clock.instant(), renewTime.plus(RENEW_DEADLINE)),
                () -> {
                    if (renewals.get() == renewal) {
                        exit.accept(
                                "the API server has confirmed no renewal of Lease %s for %d seconds"
                                        .formatted(LEASE, RENEW_DEADLINE.toSeconds()));
                    }
                });
    }

    private void stoppedLeading() {
        if (!isShuttingDown) {
            exit.accept("the Lease is lost");
        }
    }
}
