package io.timecoin.e2e;

import static java.util.Objects.requireNonNull;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;

/**
 * A lock that every running test class shares, and that a test can upgrade to have the CPU to itself. Unlike with {@code @Isolated},
 * that test's set-up still runs beside other classes.
 *
 * <p>Beside two running classes, a further one starts only when the CPU has idle time. Networks sign blocks and take payments at a fixed
 * rate even while their tests wait for the CPU, so on a busy machine each additional one makes the whole run longer.
 */
public final class MachineLock
        implements BeforeAllCallback, TestInstancePreConstructCallback, ParameterResolver {
    private static final ExtensionContext.Namespace STORE =
            ExtensionContext.Namespace.create(MachineLock.class);

    private static final int ALL_PERMITS = Integer.MAX_VALUE;

    /** These run whatever the load, which may come from other programs. */
    private static final int MIN_CLASSES = 2;

    /** The busy share of all cores. Below it, two cores have room for the blocks and polls of one more network. */
    private static final double BUSY_LOAD = 0.8;

    /** The load is a moving average over about this many samples, so that a wait for a few blocks or for the disk does not count as idle time. */
    private static final int AVERAGED_SAMPLES = 30;

    private static final Duration SAMPLE_TIME = Duration.ofSeconds(1);

    private final DoubleSupplier sampleLoad;

    /** Fair, so that classes start in their order, and each sees the load of those before it. */
    private final Lock starting = new ReentrantLock(true);

    /** Not fair, so that the remaining classes start while a test waits to be alone. */
    private final Semaphore permits = new Semaphore(ALL_PERMITS);

    public MachineLock() {
        this(MachineLock::sampleCpuLoad);
    }

    /** @param sampleLoad blocks while it measures the load of all cores, from 0 to 1 */
    MachineLock(DoubleSupplier sampleLoad) {
        this.sampleLoad = sampleLoad;
    }

    /** A test class's share of the lock, available as a parameter. It is released when the class ends. */
    public final class Share implements AutoCloseable {
        private final AtomicInteger held = new AtomicInteger(1);

        private Share() {}

        /** Waits until every other running class has ended or waits here too. None continues or starts until this one has ended. */
        public void awaitExclusive() throws InterruptedException {
            close();
            permits.acquire(ALL_PERMITS);
            held.set(ALL_PERMITS);
        }

        @Override
        public void close() {
            permits.release(held.getAndSet(0));
        }
    }

    Share share() {
        starting.lock();
        try {
            double load = 1;
            while (ALL_PERMITS - permits.availablePermits() >= MIN_CLASSES && load > BUSY_LOAD) {
                load += (sampleLoad.getAsDouble() - load) / AVERAGED_SAMPLES;
            }
            permits.acquireUninterruptibly();
            return new Share();
        } finally {
            starting.unlock();
        }
    }

    /** Negative, and so idle, on a platform that does not report it. */
    private static double sampleCpuLoad() {
        OperatingSystemMXBean system =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        // Each call returns the load since the one before.
        var _ = system.getCpuLoad();
        LockSupport.parkNanos(SAMPLE_TIME.toNanos());
        return system.getCpuLoad();
    }

    /** A class with one instance for all its tests may start a cluster in its constructor, before {@link #beforeAll}. */
    @Override
    public void preConstructTestInstance(
            TestInstanceFactoryContext factory, ExtensionContext context) {
        beforeAll(context);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        // A nested class finds the share of its outer class.
        context.getStore(STORE).computeIfAbsent(Share.class, _ -> share());
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Share.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return requireNonNull(context.getStore(STORE).get(Share.class));
    }
}
