package io.timecoin.node.crypto;

import java.util.function.Supplier;

/**
 * An object of a library that costs more to make than to use, and is not safe to share: one for each thread
 * that asks.
 */
public final class PerThread<T> {
    private final ThreadLocal<T> own;

    /** @param make called once for each thread */
    public PerThread(Supplier<? extends T> make) {
        this.own = ThreadLocal.withInitial(make);
    }

    /** The calling thread's own. */
    public T get() {
        return own.get();
    }
}
