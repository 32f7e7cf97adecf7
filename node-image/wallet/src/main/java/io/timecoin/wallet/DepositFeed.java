package io.timecoin.wallet;

import io.timecoin.node.chain.Address;
import io.timecoin.node.crypto.Hash;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Lists a wallet's incoming payments, so that a program that stores the cursor credits each exactly once. */
public record DepositFeed(ChainHistory chain) {
    /** One output received from a third party. */
    public record Deposit(DepositCursor cursor, Coin coin) {}

    /**
     * The deposits after a cursor, oldest first.
     *
     * @param collateral outputs that register a masternode; they are not spendable, so they are not deposits
     * @param cursor the cursor for the next call
     */
    public record Page(List<Deposit> deposits, List<Coin> collateral, DepositCursor cursor) {
        public Page {
            deposits = List.copyOf(deposits);
            collateral = List.copyOf(collateral);
        }
    }

    /**
     * Lists the deposits to a wallet. The file may be an old copy, so this also scans the addresses after its last one,
     * and stores those that are used.
     *
     * @param gap the number of consecutive unused addresses that ends the scan
     * @throws WalletException if the node's chain does not contain the cursor's block
     */
    public Page ofWallet(WalletFile file, AddressScan scan, int gap, Optional<DepositCursor> after)
            throws WalletException, NodeException, InterruptedException, IOException {
        AddressScan.Result found = scan.scan(file.wallet(), gap);
        Wallet wallet = file.update(content -> content.withDerived(found.count()));
        Set<Address> owners = new HashSet<>(wallet.addresses(0, wallet.derived()));
        wallet.imported().forEach(seed -> owners.add(OwnedKey.of(seed).address(wallet.network())));
        // One of these may be paid between the scan and the listing; the next scan stores it.
        owners.addAll(found.unused());
        return ofAddresses(owners, after);
    }

    /**
     * Lists the deposits to a set of addresses, excluding transactions that spend from any of them.
     *
     * @throws WalletException if the node's chain does not contain the cursor's block
     */
    public Page ofAddresses(Set<Address> owners, Optional<DepositCursor> after)
            throws WalletException, NodeException, InterruptedException {
        long height = chain.height();
        Optional<Hash> head = chain.blockHash(height);
        if (after.isPresent()) {
            requireOnChain(after.get(), height);
        }
        ChainHistory.Page page = chain.received(owners, after);
        Map<Long, Optional<Hash>> hashes = new HashMap<>();
        List<Deposit> deposits = new ArrayList<>();
        List<Coin> collateral = new ArrayList<>();
        for (ChainHistory.Received received : page.received()) {
            if (received.senders().stream().anyMatch(owners::contains)) {
                continue;
            }
            if (received.collateral()) {
                collateral.add(received.coin());
            } else if (received.coin().value() > 0) {
                deposits.add(new Deposit(withHash(received.cursor(), hashes), received.coin()));
            }
        }
        DepositCursor end = withHash(page.end(), hashes);
        if (!chain.blockHash(height).equals(head)) {
            throw new WalletException(
                    WalletException.Reason.UNCONFIRMED,
                    "block %d changed while the deposits were read: the chain was rewound, or several nodes answer at this address. Try again"
                            .formatted(height));
        }
        return new Page(deposits, collateral, end);
    }

    private void requireOnChain(DepositCursor cursor, long height)
            throws WalletException, NodeException, InterruptedException {
        if (cursor.block().isEmpty()) {
            return;
        }
        Optional<Hash> found = chain.blockHash(cursor.height());
        if (found.isEmpty()) {
            throw new WalletException(
                    WalletException.Reason.UNCONFIRMED,
                    height < cursor.height()
                            ? "the cursor is at block %d, and this node at %d: it is behind, or the chain was rewound. Try again later"
                                    .formatted(cursor.height(), height)
                            : "this node does not return the hash of the cursor's block %d: ask one that keeps all blocks and serves getblockhash"
                                    .formatted(cursor.height()));
        }
        if (!found.equals(cursor.block())) {
            throw new WalletException(
                    WalletException.Reason.DROPPED_BRANCH,
                    "the cursor's block %d is not on this node's chain: the chain was rewound. List the deposits without a cursor, and reconcile your books by TXID:VOUT; see accepting-payments.md, After a rewind"
                            .formatted(cursor.height()));
        }
    }

    private DepositCursor withHash(DepositCursor cursor, Map<Long, Optional<Hash>> known)
            throws NodeException, InterruptedException {
        if (!known.containsKey(cursor.height())) {
            known.put(cursor.height(), chain.blockHash(cursor.height()));
        }
        return cursor.in(known.getOrDefault(cursor.height(), Optional.empty()));
    }
}
