package io.timecoin.console.http;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/**
 * Limits concurrent requests, which bounds the memory that clients can make the console buffer. A request is read, and
 * its response built and written, only while it holds a permit; other requests wait in the kernel. A client that stalls
 * loses its permit and its connection.
 */
final class RequestLimiter implements AutoCloseable {
    /** The number of permits. Each may buffer 1 MB of headers, which is the JDK's limit, or one page. */
    static final int MAX_CONCURRENT = 24;

    /** How long a client may stall while others wait for a permit. */
    private static final Duration STALL_UNDER_LOAD = Duration.ofMillis(300);

    /** How long a client may stall while no other request waits. */
    private static final Duration STALL = Duration.ofSeconds(30);

    /** Bytes of one write: the JDK's server keeps twice its largest write for as long as a connection lives. */
    private static final int SLICE_BYTES = 4_096;

    private final Semaphore free = new Semaphore(MAX_CONCURRENT, true);

    /** Permit holders that wait for their client, with the {@link System#nanoTime} at which the wait began. */
    private final Map<Thread, Long> waiting = new ConcurrentHashMap<>();

    private final Thread watchdog = Thread.ofVirtual().name("console-turns").unstarted(this::watch);

    private RequestLimiter() {}

    static RequestLimiter start() {
        RequestLimiter limiter = new RequestLimiter();
        limiter.watchdog.start();
        return limiter;
    }

    /** Runs an exchange under a permit, from the first byte of its request. */
    void runWithPermit(Runnable exchange) {
        acquire();
        try {
            exchange.run();
        } finally {
            release();
        }
    }

    /** Server-side work, which does not count as a stall of the client. */
    @FunctionalInterface
    interface Work {
        HttpReply run() throws IOException, InterruptedException;
    }

    /** Runs work with the stall timer suspended. The caller must hold a permit. */
    HttpReply runUntimed(Work work) throws IOException, InterruptedException {
        waiting.remove(Thread.currentThread());
        try {
            return work.run();
        } finally {
            awaitClient();
        }
    }

    /** Writes under a permit, for as long as the client keeps reading. */
    void write(OutputStream out, byte[] bytes) throws IOException {
        for (int from = 0; from < bytes.length; from += SLICE_BYTES) {
            out.write(bytes, from, Math.min(SLICE_BYTES, bytes.length - from));
            awaitClient();
        }
        out.flush();
    }

    /** Releases the permit, sleeps, and acquires a new one. */
    void pause(Duration time) throws InterruptedException {
        release();
        try {
            Thread.sleep(time);
        } finally {
            acquire();
        }
    }

    private void acquire() {
        free.acquireUninterruptibly();
        awaitClient();
    }

    private void awaitClient() {
        waiting.put(Thread.currentThread(), System.nanoTime());
    }

    private void release() {
        waiting.remove(Thread.currentThread());
        free.release();
    }

    /** Interrupting a thread that is blocked on a socket closes the socket. */
    private void watch() {
        try {
            while (true) {
                Thread.sleep(STALL_UNDER_LOAD);
                long limit = (free.hasQueuedThreads() ? STALL_UNDER_LOAD : STALL).toNanos();
                waiting.forEach((thread, since) -> {
                    if (System.nanoTime() - since >= limit) {
                        thread.interrupt();
                    }
                });
            }
        } catch (InterruptedException closed) {
            // The console is closing.
        }
    }

    @Override
    public void close() {
        watchdog.interrupt();
    }
}
