package io.timecoin.e2e;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Connects to a test network's ports every second and hangs up, as a load balancer's health check does. */
final class PortScanner implements AutoCloseable {
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    private PortScanner() {}

    /** Scans these loopback ports while the action runs. */
    static void during(List<Integer> ports, Runnable action) {
        try (PortScanner scanner = new PortScanner()) {
            var _ =
                    scanner.timer.scheduleWithFixedDelay(
                            () -> ports.forEach(PortScanner::knock), 0, 1, TimeUnit.SECONDS);
            action.run();
        }
    }

    private static void knock(int port) {
        try {
            new Socket(InetAddress.getLoopbackAddress(), port).close();
        } catch (IOException _) {
            // The node is restarting; the next round reaches it.
        }
    }

    @Override
    public void close() {
        timer.close();
    }
}
