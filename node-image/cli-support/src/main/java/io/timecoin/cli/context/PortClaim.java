package io.timecoin.cli.context;

import io.timecoin.cli.CommandException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reserves a block of ports against other timenet processes until the claim is closed or its process exits.
 *
 * <p>The claim is a socket listening on a port of the block that no node uses. Unlike a lock file, it holds across
 * users and state folders.
 */
public final class PortClaim implements AutoCloseable {
    /** Temporary blocks lie below those of networks, and below the ephemeral port range. */
    private static final int FIRST_TEMPORARY_BASE = 10_000;

    private static final int LAST_TEMPORARY_BASE = 19_900;

    private final PortBlock block;
    private final ServerSocket marker;

    private PortClaim(PortBlock block, ServerSocket marker) {
        this.block = block;
        this.marker = marker;
    }

    /**
     * Claims a temporary block for this many masternodes.
     *
     * @throws CommandException if every block is in use
     */
    public static PortClaim any(int masternodes) {
        return first(
                IntStream.iterate(
                                LAST_TEMPORARY_BASE,
                                base -> base >= FIRST_TEMPORARY_BASE,
                                base -> base - PortBlock.SIZE)
                        .mapToObj(PortBlock::new),
                masternodes);
    }

    /**
     * Claims the first of these blocks that is unclaimed, and free for a console and this many masternodes.
     *
     * @throws CommandException if there is none
     */
    public static PortClaim first(Stream<PortBlock> blocks, int masternodes) {
        return blocks.map(block -> tryClaim(block, masternodes))
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow(() -> CommandException.failed("all blocks of ports are in use"));
    }

    private static Optional<PortClaim> tryClaim(PortBlock block, int masternodes) {
        PortClaim claim;
        try {
            claim = new PortClaim(block, new ServerSocket(block.marker(), 1, InetAddress.getLoopbackAddress()));
        } catch (IOException claimed) {
            return Optional.empty();
        }
        // Probing binds the ports for a moment, so only the owner of the claim may do it.
        if (PortBlock.firstUsed(List.of(block.console())).isEmpty() && block.isUnused(masternodes)) {
            return Optional.of(claim);
        }
        claim.close();
        return Optional.empty();
    }

    public PortBlock block() {
        return block;
    }

    @Override
    public void close() {
        try {
            marker.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
