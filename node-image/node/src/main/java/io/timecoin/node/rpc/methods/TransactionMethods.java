package io.timecoin.node.rpc.methods;

import static io.timecoin.node.rpc.jsonrpc.Method.Access.CLIENT;
import static io.timecoin.node.rpc.jsonrpc.Method.Weight.HEAVY;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.chain.ConfirmedTransaction;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.MempoolView;
import io.timecoin.node.finality.api.PendingView;
import io.timecoin.node.rpc.jsonrpc.CallException;
import io.timecoin.node.rpc.jsonrpc.Method;
import io.timecoin.node.rpc.jsonrpc.Parameters;
import io.timecoin.node.store.query.TransactionLocation;
import java.util.List;
import java.util.Optional;

/** Implements {@code gettransaction} and {@code getrawtransaction} (api.md). */
record TransactionMethods(NodeQuery node) {

    List<Method> methods() {
        return List.of(
                new Method("gettransaction", CLIENT, HEAVY, List.of("txid"), this::get),
                new Method("getrawtransaction", CLIENT, HEAVY, List.of("txid", "verbose"), this::raw));
    }

    private JsonNode get(Parameters parameters) throws CallException, InterruptedException {
        Hash txid = parameters.hash("txid");
        Optional<PendingView> pending = node.finality(finality -> finality.contents().pending(txid));
        if (pending.isPresent()) {
            return pending(pending.get());
        }
        Optional<TransactionLocation> found = node.ledger().location(txid);
        if (found.isEmpty()) {
            throw PrunedHistory.of(node).notFound("No information available about transaction");
        }
        ConfirmedTransaction confirmed = at(found.get());
        BlockHeader block = confirmed.block();
        long head = node.status().chain().height();
        return LedgerJson.transaction(confirmed.transaction())
                .put("state", "confirmed")
                .put("blockhash", block.hash().toHex())
                .put("blockheight", block.height())
                .put("blocktime", block.timestamp())
                .put("confirmations", Math.max(1, head - block.height() + 1));
    }

    private static ObjectNode pending(PendingView view) {
        return LedgerJson.transaction(view.transaction())
                .put("state", view.isFinal() ? "final" : "pending")
                .put("approvals", view.votes())
                .put("masternodes", view.masternodes())
                .put("confirmations", 0);
    }

    private JsonNode raw(Parameters parameters) throws CallException, InterruptedException {
        Optional<Transaction> locked = onlyLocked(parameters.hash("txid"));
        JsonNode verbose =
                locked.isPresent()
                        ? LedgerJson.transaction(locked.get()).put("state", "pending").put("confirmations", 0)
                        : get(parameters);
        return parameters.optionalVerbosity("verbose", 0, 1) == 1 ? verbose : verbose.path("hex");
    }

    /**
     * Returns a transaction that has left the mempool and still holds its coins, so that anybody can resubmit it.
     * {@code gettransaction} does not find it, because that is how a wallet learns that it has to.
     */
    private Optional<Transaction> onlyLocked(Hash txid) throws InterruptedException {
        Optional<Transaction> stored =
                node.finality(finality ->
                        finality.contents().pending(txid).isPresent()
                                ? Optional.empty()
                                : finality.contents().known(txid).map(MempoolView.Known::transaction));
        return stored.filter(payment -> node.ledger().location(txid).isEmpty() && !hasLost(payment));
    }

    /** After a restore or a recovery, the store may keep the loser of a double spend beyond the winner's block. */
    private boolean hasLost(Transaction payment) {
        return payment.spends().stream().anyMatch(coin -> node.ledger().spent(coin).isPresent());
    }

    private ConfirmedTransaction at(TransactionLocation location) throws CallException, InterruptedException {
        Optional<ConfirmedTransaction> found = node.transaction(location);
        if (found.isEmpty()) {
            throw PrunedHistory.of(node)
                    .pruned(
                            "The transaction is in block %d, which this node has pruned: use an unpruned node"
                                    .formatted(location.height()));
        }
        return found.get();
    }
}
