package io.timecoin.node.net;

import io.timecoin.node.wire.WireLimits;
import java.net.InetSocketAddress;
import java.time.Duration;

/**
 * The limits and timeouts of peer sockets.
 *
 * @param listen port 0 selects an ephemeral port
 * @param connectTimeout the timeout of a dial
 * @param writeDeadline a peer to which nothing could be written for this long is dropped
 * @param closeDeadline the time for a peer to read the queued messages and close its side
 * @param maxInbound the limit of inbound connections
 * @param maxInboundPerAddress the same limit per remote address
 * @param maxUnfinishedBytes the limit of partially received messages across all connections; above it a holder loses
 *     its line, because many endless lines could exhaust the memory
 * @param maxAnswerBytes the limit of queued single-recipient messages across all connections; above it a holder is
 *     dropped, because a peer that does not read could exhaust the memory. {@link AnswerAccounts} keeps blocks in CBOR
 *     below it
 * @param maxQueuedBytes the limit of one peer's outbound queue; above it the peer is dropped
 * @param maxQueuedMessages the same limit in messages
 */
public record NetworkSettings(
        InetSocketAddress listen,
        Duration connectTimeout,
        Duration writeDeadline,
        Duration closeDeadline,
        int maxInbound,
        int maxInboundPerAddress,
        long maxUnfinishedBytes,
        long maxAnswerBytes,
        long maxQueuedBytes,
        int maxQueuedMessages) {
    /** Headroom for all peers' short messages in addition to one of maximum size. */
    private static final long SPARE_BYTES = 4L << 20;

    /**
     * Returns the production settings. They allow the largest masternode set on a single machine, and one message of
     * maximum size in each direction within the memory set by jvm.options.
     */
    public static NetworkSettings defaults(InetSocketAddress listen) {
        return new NetworkSettings(
                listen,
                Duration.ofSeconds(5),
                Duration.ofSeconds(30),
                Duration.ofSeconds(3),
                1_300,
                1_100,
                WireLimits.LINE_BYTES + SPARE_BYTES,
                WireLimits.LINE_BYTES + SPARE_BYTES,
                2L * WireLimits.LINE_BYTES,
                10_000);
    }
}
