package io.timecoin.cli.context;

import io.timecoin.cli.CommandException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Assigns the ports of a local network: the masternode in slot i has RPC at {@code base + 1 + i} and P2P at {@code base
 * + 51 + i}; the console is at {@code base}. Bases are 100 apart. A network with more than {@link #SLOTS} masternodes
 * continues in the same way in the next blocks.
 */
public record PortBlock(int base) {
    /** The first block: its first RPC port is 24101, the RPC port of Testnet. */
    public static final int FIRST_BASE = 24_100;

    /** Ports from one block to the next. */
    public static final int SIZE = 100;

    /** Masternodes per block. */
    public static final int SLOTS = 49;

    /** Masternodes of one network on one machine: the largest set of voters. */
    public static final int MAX_MASTERNODES = 100;

    /** Slots of one network, with spare ones for masternodes that are leaving. */
    public static final int MAX_SLOTS = 3 * SLOTS;

    private static final int LAST_BASE = 65_400;
    private static final int P2P_OFFSET = 51;

    public PortBlock {
        if (base < 1_024 || base > LAST_BASE) {
            throw CommandException.badInput(
                    "the first of " + SIZE + " ports must be from 1024 to " + LAST_BASE + ", not " + base);
        }
    }

    /**
     * Returns the blocks that a new network may use, in order.
     *
     * @param takenBases the bases of all blocks of this user's other networks, running or not
     */
    public static Stream<PortBlock> candidates(SortedSet<Integer> takenBases, int masternodes) {
        return IntStream.iterate(FIRST_BASE, base -> base <= LAST_BASE, base -> base + SIZE)
                .mapToObj(PortBlock::new)
                .filter(block -> block.hasRoomFor(masternodes))
                .filter(block -> block.bases(masternodes).noneMatch(base -> overlapsAny(base, takenBases)));
    }

    /** Returns currently unused ports without claiming them, for a benchmark that has the machine to itself. */
    public static PortBlock anyFree(int masternodes) {
        return IntStream.iterate(LAST_BASE, base -> base > FIRST_BASE, base -> base - SIZE)
                .mapToObj(PortBlock::new)
                .filter(block -> block.hasRoomFor(masternodes) && block.isUnused(masternodes))
                .findFirst()
                .orElseThrow(() -> CommandException.failed("all blocks of ports are in use"));
    }

    private static boolean overlapsAny(int base, SortedSet<Integer> others) {
        return others.stream().anyMatch(other -> Math.abs(base - other) < SIZE);
    }

    /** Returns the bases of the blocks that this many slots occupy, this block first. */
    public IntStream bases(int slots) {
        return IntStream.rangeClosed(0, Math.max(0, slots - 1) / SLOTS).map(i -> base + i * SIZE);
    }

    private boolean hasRoomFor(int slots) {
        return bases(slots).allMatch(next -> next <= LAST_BASE);
    }

    /** The base of the slot's block, plus its number in that block. */
    private int slotBase(int slot) {
        if (!hasRoomFor(slot + 1)) {
            throw CommandException.badInput(
                    "%d masternodes need ports beyond 65535; choose a --port-base below %d"
                            .formatted(slot + 1, LAST_BASE - slot / SLOTS * SIZE + 1));
        }
        return base + slot / SLOTS * SIZE + slot % SLOTS;
    }

    /** The port of the web console. */
    public int console() {
        return base;
    }

    /** The port between RPC and P2P ports, at which a {@link PortClaim} listens. */
    int marker() {
        return base + P2P_OFFSET - 1;
    }

    public int rpc(int slot) {
        return slotBase(slot) + 1;
    }

    /** The loopback URL of a slot's RPC port. */
    public URI rpcUri(int slot) {
        return URI.create("http://127.0.0.1:" + rpc(slot));
    }

    public int p2p(int slot) {
        return slotBase(slot) + P2P_OFFSET;
    }

    /** Whether all ports for this many masternodes are free. */
    public boolean isUnused(int masternodes) {
        return firstUsed(used(masternodes)).isEmpty();
    }

    /** The RPC and P2P ports of this many masternodes. */
    public List<Integer> used(int masternodes) {
        return IntStream.range(0, masternodes).boxed().flatMap(slot -> Stream.of(rpc(slot), p2p(slot))).toList();
    }

    /**
     * Fails if another program listens at one of the ports.
     *
     * @throws CommandException naming the port and what to do
     */
    public static void requireFree(List<Integer> ports) {
        firstUsed(ports)
                .ifPresent(port -> {
                    throw CommandException.failed(
                            "port "
                                    + port
                                    + " of 127.0.0.1 is in use by another program; nothing was"
                                    + " started. Stop that program (ss -ltnp shows it), or take"
                                    + " the network down and up again at other ports: timenet up"
                                    + " --port-base 24300");
                });
    }

    /** The first of these ports that is in use. */
    static Optional<Integer> firstUsed(List<Integer> ports) {
        return ports.stream().filter(port -> !isFree(port)).findFirst();
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }
}
