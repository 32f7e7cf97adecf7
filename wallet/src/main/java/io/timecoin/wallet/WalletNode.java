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

/** What a wallet needs from a node. The wallet itself opens no connection. */
public interface WalletNode {
    /** An output that no final transaction spends, and what keeps its owner from spending it. */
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
        /** What a refusal says about a later attempt. */
        public enum Kind {
            /** The transaction breaks a rule. */
            INVALID,
            /** An input is spent by another transaction, or is unknown to this node. */
            INPUT,
            /** The same transaction may be accepted later. */
            TEMPORARY
        }
    }

    /** How far a transaction has come, as this node sees it. */
    enum Status {
        UNKNOWN,
        PENDING,
        FINAL
    }

    /** Every output of these addresses, however many there are. */
    List<Output> outputs(Collection<Address> owners) throws NodeException, InterruptedException;

    /** Whether any of these addresses has ever been paid. */
    boolean anyUsed(List<Address> addresses) throws NodeException, InterruptedException;

    /** The rule set in force, which decides the fee. */
    RuleSet rules() throws NodeException, InterruptedException;

    /** Submits a transaction, for the first time or again; empty if the node accepts it. */
    Optional<Refusal> submit(Transaction transaction) throws NodeException, InterruptedException;

    Status status(Hash txid) throws NodeException, InterruptedException;

    /** The final transaction that spends an output, if the node knows one. */
    Optional<Hash> finalSpender(OutPoint output) throws NodeException, InterruptedException;

    /** Whether the node lacks old blocks, so that a transaction which it does not know may be final all the same. */
    default boolean isPruned() throws NodeException, InterruptedException {
        return false;
    }

    /** Whether the node knows an output. A pruned node knows those that are unspent. */
    default boolean hasOutput(OutPoint output) throws NodeException, InterruptedException {
        return false;
    }
}
