package io.timecoin.node.crypto;

import java.util.function.Supplier;

/**
 * Holds one instance per thread of an object that is expensive to create and not thread-safe.
 *
 * <p>This wrapper exists because the core may not use {@link ThreadLocal} or any other thread API. {@code
 * CorePurityTest} enforces that, and exempts only this class.
 */
public final class PerThread<T> {
    private final ThreadLocal<T> own;

    /**
     * @param make called once for each thread
     */
    public PerThread(Supplier<? extends T> make) {
        this.own = ThreadLocal.withInitial(make);
    }

    /** Returns the calling thread's instance. */
    public T get() {
        return own.get();
    }
}
