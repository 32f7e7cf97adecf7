package io.timecoin.node.sync;

import io.timecoin.node.certificate.commit.RecoveryId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Limits of fetching blocks, and what is known of them beforehand.
 *
 * @param askAtMost how long a node that starts asks its peers for their heights before it takes part (consensus.md,
 *     Blocks)
 * @param requestTimeout how long a peer may take to answer a request before another is asked
 * @param trusted the block without which no chain is this network's
 * @param keptBlocks so many of the newest blocks are wanted; older ones are not fetched once the state is there
 * @param recoveries the recovery records that the owner accepts when the node starts
 * @param mirror whether the node only copies the chain for a backup. It offers its blocks to nobody, because a rewind may
 *     have dropped them since its last run
 */
public record SyncSettings(
        Duration askAtMost,
        Duration requestTimeout,
        Optional<Checkpoint> trusted,
        long keptBlocks,
        List<RecoveryId> recoveries,
        boolean mirror) {
    /** Most blocks of one request: what reference nodes answer at most (protocol.md, Messages). */
    public static final int BLOCKS_PER_REQUEST = 101;

    /** Most requests ahead of the head, so that few blocks wait in memory for an earlier one. */
    public static final int REQUESTS_AHEAD = 4;

    /** A peer that has not answered when the others have so many times since holds them up. */
    public static final int OVERTAKEN_BY = 3;

    /** From 5 s to 80 s, in which a link of 2 Mbit/s carries the longest line. */
    private static final int MAX_DOUBLINGS = 4;

    /** All blocks are wanted, and none is known beforehand. */
    public static final SyncSettings DEFAULT =
            new SyncSettings(
                    Duration.ofSeconds(2),
                    Duration.ofSeconds(5),
                    Optional.empty(),
                    Long.MAX_VALUE,
                    List.of(),
                    false);

    /**
     * How long a peer may take that has been at fault so often. It doubles with each fault: on a slow link, a full block
     * never arrives within the first timeout.
     */
    Duration requestTimeout(int faults) {
        return requestTimeout.multipliedBy(1L << Math.min(faults, MAX_DOUBLINGS));
    }

    /** The same, with a block that is known to be of the chain. */
    public SyncSettings withTrusted(Optional<Checkpoint> block) {
        return new SyncSettings(askAtMost, requestTimeout, block, keptBlocks, recoveries, mirror);
    }

    /** The same, with so many of the newest blocks wanted. */
    public SyncSettings withKeptBlocks(long blocks) {
        return new SyncSettings(askAtMost, requestTimeout, trusted, blocks, recoveries, mirror);
    }

    public SyncSettings withRecoveries(List<RecoveryId> accepted) {
        return new SyncSettings(
                askAtMost, requestTimeout, trusted, keptBlocks, List.copyOf(accepted), mirror);
    }

    public SyncSettings withMirror(boolean isMirror) {
        return new SyncSettings(
                askAtMost, requestTimeout, trusted, keptBlocks, recoveries, isMirror);
    }
}
