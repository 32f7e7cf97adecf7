package io.timecoin.bench.load;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;

/**
 * Sends random bytes to a P2P port at a fixed rate, from several loopback addresses, and reconnects whenever the node
 * drops a connection. Closing it stops the flood.
 */
public final class GarbageFlood implements AutoCloseable {
    private static final int CONNECTIONS = 20;
    private static final double BYTES_PER_SECOND = 50e6;
    private static final int CHUNK = 32_768;

    private static final double BYTES_PER_MB = 1e6;
    private static final double NANOS_PER_SECOND = 1e9;

    /** Interval between two chunks on one connection. */
    private static final Duration PACE =
            Duration.ofNanos((long) (NANOS_PER_SECOND * CONNECTIONS * CHUNK / BYTES_PER_SECOND));

    private final int port;
    private final LongAdder offered = new LongAdder();
    private final ExecutorService senders = Executors.newFixedThreadPool(CONNECTIONS);
    private final long start = System.nanoTime();

    private GarbageFlood(int port) {
        this.port = port;
    }

    public static GarbageFlood start(int port) {
        GarbageFlood flood = new GarbageFlood(port);
        for (int i = 0; i < CONNECTIONS; i++) {
            int sender = i;
            flood.senders.execute(() -> flood.sendAll(sender));
        }
        return flood;
    }

    /** Returns the rate sent so far, whether or not the node read the data. */
    public double megabytesPerSecond() {
        return offered.sum() / BYTES_PER_MB * NANOS_PER_SECOND / (System.nanoTime() - start);
    }

    private void sendAll(int sender) {
        byte[] garbage = new byte[CHUNK];
        new Random(sender).nextBytes(garbage);
        try {
            while (!Thread.currentThread().isInterrupted()) {
                connect(sender, garbage);
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends until the node closes the connection. */
    private void connect(int sender, byte[] garbage) throws InterruptedException {
        long next = System.nanoTime();
        try (Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(address(sender), 0));
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            while (true) {
                next += PACE.toNanos();
                offered.add(garbage.length);
                socket.getOutputStream().write(garbage);
                sleepUntil(next);
            }
        } catch (IOException refused) {
            // Expected: the node drops the connection. Keep the rate across reconnects.
            sleepUntil(next);
        }
    }

    private static void sleepUntil(long nanoTime) throws InterruptedException {
        Thread.sleep(Duration.ofNanos(Math.max(0, nanoTime - System.nanoTime())));
    }

    /** Linux routes all of 127.0.0.0/8 to loopback; elsewhere all senders share one address. */
    private static InetAddress address(int sender) throws IOException {
        return System.getProperty("os.name").equals("Linux")
                ? InetAddress.getByAddress(new byte[] {127, 0, 1, (byte) (sender + 1)})
                : InetAddress.getLoopbackAddress();
    }

    @Override
    public void close() {
        senders.shutdownNow();
        senders.close();
    }
}
