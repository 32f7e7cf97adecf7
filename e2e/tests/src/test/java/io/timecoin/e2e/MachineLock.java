package io.timecoin.e2e;

import static java.util.Objects.requireNonNull;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;

/**
 * A lock that every running test class shares, and that a test can upgrade to have the CPU to itself. Unlike with
 * {@code @Isolated}, that test's set-up still runs beside other classes.
 */
public final class MachineLock implements BeforeAllCallback, TestInstancePreConstructCallback, ParameterResolver {
    private static final ExtensionContext.Namespace STORE = ExtensionContext.Namespace.create(MachineLock.class);

    private static final int ALL_PERMITS = Integer.MAX_VALUE;

    /** Not fair, so that the remaining classes start while a test waits to be alone. */
    private final Semaphore permits = new Semaphore(ALL_PERMITS);

    /** A test class's share of the lock, available as a parameter. It is released when the class ends. */
    public final class Share implements AutoCloseable {
        private final AtomicInteger held = new AtomicInteger(1);

        private Share() {}

        /**
         * Waits until every other running class has ended or waits here too. None continues or starts until this one
         * has ended.
         */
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
        permits.acquireUninterruptibly();
        return new Share();
    }

    /**
     * A class with one instance for all its tests may start a cluster in its constructor, before {@link #beforeAll}.
     */
    @Override
    public void preConstructTestInstance(TestInstanceFactoryContext factory, ExtensionContext context) {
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
