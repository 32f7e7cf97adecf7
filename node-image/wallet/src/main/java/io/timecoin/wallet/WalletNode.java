package io.timecoin.wallet;

import io.timecoin.node.chain.Address;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.Member;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The node operations that a wallet needs. The wallet library opens no connections itself. */
public interface WalletNode {
    /** An output that no final transaction spends, with the reason why it is not spendable, if any. */
    record Output(Coin coin, Optional<Hold> hold) {}

    /** Why an output is not spendable. */
    sealed interface Hold {
        /** Spending the output deregisters this masternode. */
        record Collateral(Member masternode) implements Hold {}

        /** A transaction that is not final spends the output. */
        record Spend(Hash txid, Instant since) implements Hold {}
    }

    /** The node did not accept a transaction. */
    record Refusal(Kind kind, String message) {
        /** The category of a rejection, which determines whether a retry can succeed. */
        public enum Kind {
            /** The transaction breaks a rule. */
            INVALID,
            /** An input is spent by another transaction, or is unknown to this node. */
            INPUT,
            /** The same transaction may be accepted later. */
            TEMPORARY
        }
    }

    /** The status of a transaction on this node. */
    enum Status {
        UNKNOWN,
        PENDING,
        FINAL
    }

    /** Returns all outputs of these addresses that no final transaction spends, without a page limit. */
    List<Output> outputs(Collection<Address> owners) throws NodeException, InterruptedException;

    /** Whether any of these addresses has ever been paid. */
    boolean anyUsed(List<Address> addresses) throws NodeException, InterruptedException;

    /** The rule set in force, which decides the fee. */
    RuleSet rules() throws NodeException, InterruptedException;

    /** Whether blocks are so crowded that a transaction may be refused unless it pays for its size. */
    default boolean needsFeeBySize() throws NodeException, InterruptedException {
        return false;
    }

    /** Submits or resubmits a transaction. Returns the rejection, or empty if the node accepts it. */
    Optional<Refusal> submit(Transaction transaction) throws NodeException, InterruptedException;

    Status status(Hash txid) throws NodeException, InterruptedException;

    /** The final transaction that spends an output, if the node knows one. */
    Optional<Hash> finalSpender(OutPoint output) throws NodeException, InterruptedException;

    /** Whether the node has pruned old blocks, in which case a transaction that it does not know may still be final. */
    default boolean isPruned() throws NodeException, InterruptedException {
        return false;
    }

    /** Whether the node knows an output. A pruned node knows those that are unspent. */
    default boolean hasOutput(OutPoint output) throws NodeException, InterruptedException {
        return false;
    }
}
