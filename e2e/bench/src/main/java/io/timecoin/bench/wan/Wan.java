package io.timecoin.bench.wan;

import io.timecoin.cli.context.PortBlock;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Emulates a wide-area network in a namespace. Routing rules send packets to a TUN device, and a thread of this process
 * hands them back late or never, so the kernel's own TCP retransmits and backs off. Bandwidth is not limited. Closing
 * it removes the device, and with it the delay.
 */
public final class Wan implements AutoCloseable {
    private static final String DEVICE = "wan";

    /** The routing table that leads to the device. */
    private static final String TABLE = "100";

    /** Packets that the kernel holds for the relay, enough for a pause of this JVM under load. */
    private static final int DEVICE_QUEUE_PACKETS = 10_000;

    /** How soon an idle relay notices that it is closed. */
    private static final Duration IDLE_POLL = Duration.ofMillis(200);

    private final DelayLine line;
    private final CompletableFuture<@Nullable Void> relayEnded = new CompletableFuture<>();
    private volatile boolean closed;

    private Wan(NetworkNamespace namespace, WanConditions conditions) {
        line = new DelayLine(conditions, new Random());
        CompletableFuture<@Nullable Void> deviceExists = new CompletableFuture<>();
        Thread.ofPlatform().daemon().name(DEVICE).start(() -> relay(namespace, deviceExists));
        CompletableFuture.anyOf(deviceExists, relayEnded).join();
        namespace.ip("link set %s up txqueuelen %d".formatted(DEVICE, DEVICE_QUEUE_PACKETS));
        // Packets come back on another interface than the route to their sender takes.
        namespace.setIpv4("conf/*/rp_filter", 0);
    }

    /** The prerequisites that this machine lacks. */
    public static List<String> missing() {
        if (!System.getProperty("os.name").equals("Linux")) {
            return List.of("Linux");
        }
        if (!System.getProperty("user.name").equals("root")) {
            return List.of("root");
        }
        return Stream.concat(
                        Stream.of(TunDevice.DRIVER).filter(Files::notExists).map(Path::toString),
                        Stream.of("ip", "nsenter").filter(program -> !isInPath(program)))
                .toList();
    }

    private static boolean isInPath(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    /** Affects every packet that the namespace forwards between its interfaces. */
    public static Wan inRouter(NetworkNamespace router, WanConditions conditions) {
        Wan wan = new Wan(router, conditions);
        router.ip("route add default dev %s table %s".formatted(DEVICE, TABLE));
        router.ip("rule add pref 1 not iif %s lookup %s".formatted(DEVICE, TABLE));
        return wan;
    }

    /**
     * Affects TCP from and to the P2P ports of these blocks on 127.0.0.1. RPC clients and supervisors stay next to
     * their nodes.
     */
    public static Wan betweenLocalNodes(NetworkNamespace namespace, WanConditions conditions, List<PortBlock> blocks) {
        Wan wan = new Wan(namespace, conditions);
        // The kernel otherwise refuses loopback addresses on any other interface.
        namespace.setIpv4("conf/" + DEVICE + "/route_localnet", 1);
        namespace.setIpv4("conf/" + DEVICE + "/accept_local", 1);
        namespace.ip("route add 127.0.0.1 dev %s src 127.0.0.1 table %s".formatted(DEVICE, TABLE));
        // Local delivery is the first rule, and has to come after ours.
        namespace.ip("rule add pref 2 lookup local");
        namespace.ip("rule delete pref 0");
        for (PortBlock block : blocks) {
            for (String end : List.of("sport", "dport")) {
                namespace.ip(
                        "rule add pref 1 iif lo ipproto tcp %s %d-%d lookup %s"
                                .formatted(end, block.p2p(0), block.p2p(PortBlock.SLOTS - 1), TABLE));
            }
        }
        return wan;
    }

    private void relay(NetworkNamespace namespace, CompletableFuture<@Nullable Void> deviceExists) {
        try (TunDevice device = new TunDevice(namespace, DEVICE)) {
            deviceExists.complete(null);
            while (!closed) {
                relayOnce(device);
            }
        } catch (IOException e) {
            relayEnded.completeExceptionally(new UncheckedIOException("the relay failed", e));
        } catch (RuntimeException e) {
            relayEnded.completeExceptionally(e);
        } finally {
            relayEnded.complete(null);
        }
    }

    private void relayOnce(TunDevice device) throws IOException {
        device.read(line.untilNext(System.nanoTime()).orElse(IDLE_POLL))
                .filter(Wan::isIpv4)
                .ifPresent(packet -> line.send(packet, System.nanoTime()));
        Optional<byte[]> due = line.receive(System.nanoTime());
        if (due.isPresent()) {
            device.write(due.get());
        }
    }

    /** Only IPv4 is routed to the device, but the kernel looks for IPv6 routers on every interface. */
    private static boolean isIpv4(byte[] packet) {
        return (packet[0] >> 4) == 4;
    }

    /** Begins or ends an outage, in which every packet is dropped silently. */
    public void setOutage(boolean outage) {
        line.setOutage(outage);
    }

    public PacketCounts counts() {
        return line.counts();
    }

    /** Stops the relay, and throws its failure if it has ended early. */
    @Override
    public void close() {
        closed = true;
        relayEnded.join();
    }
}
