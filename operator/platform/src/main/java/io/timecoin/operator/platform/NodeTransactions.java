package io.timecoin.operator.platform;

import io.timecoin.api.Calls;
import io.timecoin.api.Results.KnownTransaction;
import io.timecoin.api.Results.OutputState;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.api.WalletCalls;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import java.util.Optional;

/** Sends transactions, and queries them and their inputs, through the RPC of a synced node. */
record NodeTransactions(RpcClient node) {
    /** Sends a transaction for the first time or again. */
    void send(Transaction transaction) throws RpcException, InterruptedException {
        node.call(Calls.send(transaction));
    }

    /** Returns a transaction's confirmations: 0 while it is in no block, and empty if the node does not know it. */
    Optional<Long> confirmations(Hash txid) throws RpcException, InterruptedException {
        return node.find(Calls.transaction(txid)).map(KnownTransaction::confirmations);
    }

    /** Whether an output exists and no transaction spends it. */
    boolean isUnspent(OutPoint output) throws RpcException, InterruptedException {
        return node.find(Calls.outputState(output)).filter(OutputState::unspent).isPresent();
    }

    /** Whether a conflicting spend keeps a transaction from ever confirming. Its inputs must have been in blocks. */
    boolean isConflicted(Transaction transaction) throws RpcException, InterruptedException {
        for (OutPoint input : transaction.spends()) {
            Optional<OutputState> state = node.find(Calls.outputState(input));
            if (state.isEmpty() || isSpentByAnother(state.get(), transaction.txid())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isSpentByAnother(OutputState state, Hash txid) {
        return state.finalSpender().filter(spender -> !spender.equals(txid)).isPresent();
    }

    /** Returns the active rule set. If the node reports none, returns the first, whose fee suffices on any chain. */
    RuleSet rules() throws RpcException, InterruptedException {
        try {
            return RuleSet.of(node.call(Calls.rules()).inForce()).orElse(RuleSet.NEWEST);
        } catch (RpcException e) {
            if (WalletCalls.isUnsupported(e)) {
                return RuleSet.FIRST;
            }
            throw e;
        }
    }
}
