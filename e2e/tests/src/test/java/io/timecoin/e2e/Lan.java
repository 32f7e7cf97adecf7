package io.timecoin.e2e;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** An isolated virtual switch that connects network namespaces. */
final class Lan implements AutoCloseable {
    /** Unique, to avoid collisions with other tests on this machine. */
    private final String name = "time-%.8s".formatted(UUID.randomUUID());

    private final List<Port> ports = new ArrayList<>();

    /** A network namespace with one link to the switch. */
    record Port(String namespace, String address) {}

    Lan() {
        ip("netns", "add", name);
        ip("-n", name, "link", "add", "lan", "type", "bridge");
        ip("-n", name, "link", "set", "lan", "up");
    }

    /** Creates a network namespace and connects it to the switch. */
    Port plug() {
        String wire = "host" + ports.size();
        String own = name + "-" + wire;
        Port port = new Port(own, "10.93.0." + (ports.size() + 1));
        ip("netns", "add", own);
        ports.add(port);
        ip("-n", own, "link", "add", "lan", "type", "veth", "peer", "name", wire, "netns", name);
        ip("-n", own, "address", "add", port.address() + "/24", "dev", "lan");
        ip("-n", own, "link", "set", "lan", "up");
        ip("-n", own, "link", "set", "lo", "up");
        ip("-n", name, "link", "set", wire, "master", "lan", "up");
        return port;
    }

    List<Port> ports() {
        return List.copyOf(ports);
    }

    private static void ip(String... arguments) {
        Command.run(Stream.concat(Stream.of("ip"), Stream.of(arguments)).toList());
    }

    @Override
    public void close() {
        ports.forEach(port -> ip("netns", "delete", port.namespace()));
        ip("netns", "delete", name);
    }
}
