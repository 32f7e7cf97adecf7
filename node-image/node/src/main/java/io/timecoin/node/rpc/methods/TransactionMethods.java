package io.timecoin.node.rpc.methods;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.PendingView;
import io.timecoin.node.rpc.jsonrpc.CallException;
import io.timecoin.node.rpc.jsonrpc.ErrorCode;
import io.timecoin.node.rpc.jsonrpc.Method;
import io.timecoin.node.rpc.jsonrpc.Parameters;
import io.timecoin.node.store.query.TransactionLocation;
import java.util.List;
import java.util.Optional;

/** Implements {@code gettransaction} and {@code getrawtransaction} (api.md). */
final class TransactionMethods {
    private final NodeQuery node;

    private TransactionMethods(NodeQuery node) {
        this.node = node;
    }

    static List<Method> of(NodeQuery node) {
        TransactionMethods transactions = new TransactionMethods(node);
        return List.of(
                new Method("gettransaction", List.of("txid"), transactions::get),
                new Method("getrawtransaction", List.of("txid", "verbose"), transactions::raw));
    }

    private JsonNode get(Parameters parameters) throws CallException, InterruptedException {
        Hash txid = parameters.hash("txid");
        Optional<PendingView> pending =
                node.finality(finality -> finality.contents().pending(txid));
        if (pending.isPresent()) {
            return pending(pending.get());
        }
        LedgerView.Confirmed confirmed = confirmed(txid);
        long head = node.status().chain().height();
        return LedgerJson.transaction(confirmed.transaction())
                .put("state", "confirmed")
                .put("blockhash", confirmed.block().hash().toHex())
                .put("blockheight", confirmed.block().height())
                .put("blocktime", confirmed.block().header().timestamp())
                .put("confirmations", Math.max(1, head - confirmed.block().height() + 1));
    }

    private static ObjectNode pending(PendingView view) {
        return LedgerJson.transaction(view.transaction())
                .put("state", view.isFinal() ? "final" : "pending")
                .put("approvals", view.votes())
                .put("masternodes", view.masternodes())
                .put("confirmations", 0);
    }

    private JsonNode raw(Parameters parameters) throws CallException, InterruptedException {
        JsonNode verbose = get(parameters);
        return parameters.optionalVerbosity("verbose", 0, 1) == 1 ? verbose : verbose.path("hex");
    }

    private LedgerView.Confirmed confirmed(Hash txid) throws CallException, InterruptedException {
        Optional<TransactionLocation> place = node.ledger().location(txid);
        if (place.isEmpty()) {
            throw new CallException(
                    ErrorCode.NOT_FOUND, "No information available about transaction");
        }
        return new LedgerView(node)
                .at(place.get())
                .orElseThrow(() ->
                        new CallException(
                                ErrorCode.NOT_FOUND,
                                "The transaction stands in block %d, which this node has pruned: ask one that keeps all blocks"
                                        .formatted(place.get().height())));
    }
}
