package io.timecoin.timenet.load;

import io.timecoin.api.NodeAccess;
import io.timecoin.cli.CommandException;
import io.timecoin.wallet.OwnedKey;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** The coins that the genesis of a test network pays to one key, and the nodes that move them. */
public interface Funds extends AutoCloseable {
    /** How long a command waits for its turn: time for dozens of faucets, or for the lease of a killed one to expire. */
    Duration LOCK_TIMEOUT = Duration.ofMinutes(1);

    /** How to ask each node, at least one; asked again when a node was away. */
    List<Supplier<NodeAccess>> access();

    /**
     * The key that the genesis pays.
     *
     * @throws CommandException if the network has no coins to give
     */
    OwnedKey key();

    /**
     * Held while the coins are chosen and sent, so that two commands never choose the same.
     *
     * @throws CommandException if other commands hold it for all of {@link #LOCK_TIMEOUT}
     */
    Hold lock() throws InterruptedException;

    /** The failure of {@link #lock}. */
    static CommandException lockTimedOut(String network) {
        return CommandException.failed(
                "other commands have been spending the coins of %s for %d s; nothing was sent, try again"
                        .formatted(network, LOCK_TIMEOUT.toSeconds()));
    }

    /** Ends what only this needed; the network goes on. */
    @Override
    void close();

    /** What is held until it is closed. */
    interface Hold extends AutoCloseable {
        @Override
        void close();
    }
}
