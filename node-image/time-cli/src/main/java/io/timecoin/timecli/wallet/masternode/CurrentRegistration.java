package io.timecoin.timecli.wallet.masternode;

import io.timecoin.api.Calls;
import io.timecoin.api.RpcException;
import io.timecoin.api.WalletCalls;
import io.timecoin.cli.CommandException;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.masternode.Member;
import io.timecoin.node.masternode.MembershipRecord;
import io.timecoin.timecli.wallet.session.OnlineWallet;
import io.timecoin.wallet.Coin;
import io.timecoin.wallet.Holdings;
import io.timecoin.wallet.PendingSpend;
import io.timecoin.wallet.Wallet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A key's newest final registration, which a further change must start from, whether or not a block has it yet.
 *
 * @param masternode empty if the key is not registered, or has asked to leave
 * @param deposit the collateral of that registration, or of one that is still ending, if the wallet owns it
 * @param awaitsBlock whether the last change is in no block yet
 */
record CurrentRegistration(Optional<Member> masternode, Optional<Coin> deposit, boolean awaitsBlock) {
    /** The newest transactions that are searched for registrations; each costs a call. */
    private static final int MEMPOOL_SCAN = 1_000;

    /**
     * Asks the node.
     *
     * @param held the wallet's coins that are not spendable
     * @throws CommandException if a change is under way whose result cannot be known yet
     */
    static CurrentRegistration of(OnlineWallet online, Holdings held, PublicKey key)
            throws RpcException, InterruptedException {
        for (PendingSpend spend : online.wallet().pending()) {
            if (records(spend.transaction(), online.wallet()).anyMatch(record -> record.key().equals(key))) {
                throw CommandException.badInput(
                        "the transaction "
                                + spend.txid()
                                + " for this masternode is pending; nothing more was sent. time-cli wallet resend completes it");
            }
        }
        List<Coin> deposits =
                held.entries().stream()
                        .filter(entry -> entry.masternode().map(Member::publicKey).equals(Optional.of(key)))
                        .map(Holdings.Entry::coin)
                        .toList();
        WalletCalls.NewestRegistration newest = online.client().call(WalletCalls.registration(key));
        return new CurrentRegistration(
                newest.masternode(),
                deposits.stream()
                        .filter(coin ->
                                newest.masternode().isEmpty()
                                        || newest.collateral().equals(Optional.of(coin.outpoint())))
                        .findFirst(),
                newest.awaitsBlock());
    }

    /** Follows a refusal that rests on this registration. */
    String remark() {
        return awaitsBlock ? " (that change is final, and takes effect after the next block)" : "";
    }

    /** The registrations and deregistrations in the newest transactions of the mempool. */
    static List<MembershipRecord> inMempool(OnlineWallet online) throws RpcException, InterruptedException {
        List<MembershipRecord> found = new ArrayList<>();
        List<Hash> newestFirst = online.client().call(Calls.mempool()).reversed();
        for (Hash txid : newestFirst.subList(0, Math.min(newestFirst.size(), MEMPOOL_SCAN))) {
            online.client().find(Calls.transaction(txid)).stream()
                    .flatMap(known -> records(known.transaction(), online.wallet()))
                    .forEach(found::add);
        }
        return found;
    }

    private static Stream<MembershipRecord> records(Transaction transaction, Wallet wallet) {
        return transaction.outputs().stream()
                .flatMap(output -> MembershipRecord.parse(output.scriptPubkey(), wallet.network()).stream());
    }
}
