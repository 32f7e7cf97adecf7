package io.timecoin.node.rpc.http;

/**
 * Limits the memory that all clients share: request bodies and WebSocket messages from their first byte, subscriptions,
 * and responses and notifications in a socket's write buffer. Thread-safe.
 */
public final class MemoryBudget {
    /** A request is in memory three times while it is handled: as bytes, as text and as a JSON tree. */
    static final int REQUEST_COPIES = 3;

    /** An eighth is reserved for small leases, so that large transfers cannot starve ordinary calls. */
    private static final int RESERVE_DIVISOR = 8;

    /** A lease is small up to the capacity divided by this: 256 KiB by default. */
    private static final int SMALL_LEASE_DIVISOR = 128;

    private final long capacity;
    private long used;

    /**
     * @param capacity in bytes
     */
    public MemoryBudget(long capacity) {
        this.capacity = capacity;
    }

    /** Returns an empty lease for one request, message or subscription. */
    public Lease lease() {
        return new Lease();
    }

    /** Returns the bytes held by all open leases. */
    synchronized long used() {
        return used;
    }

    /** The share of one request, message or subscription. Once closed it holds nothing and cannot grow. */
    public final class Lease implements AutoCloseable {
        private long held;
        private boolean closed;

        private Lease() {}

        /** Reserves more bytes; returns false, reserving nothing, if they do not fit. */
        public boolean tryGrow(long bytes) {
            synchronized (MemoryBudget.this) {
                long limit = staysSmall(bytes) ? capacity : capacity - capacity / RESERVE_DIVISOR;
                if (closed || used + bytes > limit) {
                    return false;
                }
                resize(held + bytes);
                return true;
            }
        }

        /** Returns whether this lease, with these bytes added, may still use the reserve for small leases. */
        boolean staysSmall(long bytes) {
            synchronized (MemoryBudget.this) {
                return held + bytes <= capacity / SMALL_LEASE_DIVISOR;
            }
        }

        /** Releases bytes, at most those that the lease holds. */
        public void shrink(long bytes) {
            synchronized (MemoryBudget.this) {
                resize(Math.max(0, held - bytes));
            }
        }

        /** Sets the size, even beyond the capacity, to account for a response that is already built. */
        void resize(long bytes) {
            synchronized (MemoryBudget.this) {
                if (!closed) {
                    used += bytes - held;
                    held = bytes;
                }
            }
        }

        @Override
        public void close() {
            synchronized (MemoryBudget.this) {
                resize(0);
                closed = true;
            }
        }
    }
}
