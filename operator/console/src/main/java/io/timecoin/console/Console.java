package io.timecoin.console;

import io.timecoin.console.chart.SampleHistory;
import io.timecoin.console.http.WebServer;
import io.timecoin.console.network.SnapshotCache;
import io.timecoin.console.network.WatchedNetwork;
import io.timecoin.console.page.Pages;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.HexFormat;
import java.util.Set;

/** Serves the web console of one network, as pages for browsers and as JSON. */
public final class Console implements AutoCloseable {
    private static final int KEY_BYTES = 16;

    private final SnapshotCache snapshots;
    private final SampleHistory history;
    private final WebServer server;

    private Console(SnapshotCache snapshots, SampleHistory history, WebServer server) {
        this.snapshots = snapshots;
        this.history = history;
        this.server = server;
    }

    /**
     * Starts the console on the loopback interface.
     *
     * @param port 0 picks a free port
     * @param key the key that authorizes changes
     * @throws IOException if the port cannot be bound
     */
    public static Console start(WatchedNetwork network, int port, String key, Clock clock) throws IOException {
        return start(network, new InetSocketAddress(InetAddress.getLoopbackAddress(), port), Set.of(), key, clock);
    }

    /**
     * Starts the console on any address.
     *
     * @param hosts the additional allowed {@code Host} names, in lower case
     */
    public static Console start(
            WatchedNetwork network, InetSocketAddress address, Set<String> hosts, String key, Clock clock)
            throws IOException {
        SnapshotCache snapshots = new SnapshotCache(network, clock);
        SampleHistory history = new SampleHistory(snapshots, clock);
        try {
            WebServer server = WebServer.start(address, hosts, new Pages(network, snapshots, history), key);
            history.start();
            return new Console(snapshots, history, server);
        } catch (IOException e) {
            history.close();
            snapshots.close();
            throw e;
        }
    }

    /** Generates a random access key. */
    public static String newKey() {
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return HexFormat.of().formatHex(key);
    }

    /** Returns the read-only URL of the start page. */
    public URI address() {
        return address(server.port());
    }

    /** Returns the read-only URL of a console on this port. */
    public static URI address(int port) {
        return URI.create("http://127.0.0.1:" + port + "/");
    }

    /** Returns the URL that allows changes. The key is in the fragment, which browsers do not send. */
    public static URI addressWithKey(int port, String key) {
        return URI.create(address(port) + "#key=" + key);
    }

    @Override
    public void close() {
        server.close();
        history.close();
        snapshots.close();
    }
}
