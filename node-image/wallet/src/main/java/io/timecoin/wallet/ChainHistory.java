package io.timecoin.wallet;

import io.timecoin.node.chain.Address;
import io.timecoin.node.crypto.Hash;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The node queries that a {@link DepositFeed} needs. Its cursors may lack the block hash, which then takes a query. */
public interface ChainHistory {
    /**
     * An output of a transaction in a block.
     *
     * @param senders the owners of the transaction's inputs
     * @param collateral whether the output registers a masternode
     */
    record Received(DepositCursor cursor, Coin coin, List<Address> senders, boolean collateral) {
        public Received {
            senders = List.copyOf(senders);
        }
    }

    /** The outputs received up to {@code end}, the position that the node has scanned to. */
    record Page(List<Received> received, DepositCursor end) {
        public Page {
            received = List.copyOf(received);
        }
    }

    /**
     * A page of limited size.
     *
     * @param more whether the chain has transactions of these addresses after the page's end
     */
    record Part(Page page, boolean more) {}

    /** The height of the newest block. */
    long height() throws NodeException, InterruptedException;

    /** The hash of a block; empty if the node does not have it, or does not serve hashes. */
    Optional<Hash> blockHash(long height) throws NodeException, InterruptedException;

    /**
     * Everything that these addresses received after a cursor, oldest first.
     *
     * @throws NodeException also if the node has pruned blocks after the cursor
     */
    Page received(Collection<Address> owners, Optional<DepositCursor> after) throws NodeException, InterruptedException;

    /** Like {@link #received}, but may stop early so that the page stays small. By default it does not. */
    default Part receivedNext(Collection<Address> owners, Optional<DepositCursor> after)
            throws NodeException, InterruptedException {
        return new Part(received(owners, after), false);
    }
}
