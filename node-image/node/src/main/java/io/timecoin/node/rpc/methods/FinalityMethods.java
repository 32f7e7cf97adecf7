package io.timecoin.node.rpc.methods;

import static io.timecoin.node.rpc.jsonrpc.Method.Access.CLIENT;
import static io.timecoin.node.rpc.jsonrpc.Method.Weight.LIGHT;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.UtxoState;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.rpc.http.Json;
import io.timecoin.node.rpc.jsonrpc.CallException;
import io.timecoin.node.rpc.jsonrpc.Method;
import io.timecoin.node.rpc.jsonrpc.Parameters;
import java.util.List;
import java.util.Optional;

/** Implements the methods for finality certificates and UTXO states. */
record FinalityMethods(NodeQuery node) {

    List<Method> methods() {
        return List.of(
                new Method("getfinalityproof", CLIENT, LIGHT, List.of("txid"), this::proof),
                new Method("getutxostate", CLIENT, LIGHT, List.of("txid", "vout"), this::state));
    }

    private JsonNode proof(Parameters parameters) throws CallException, InterruptedException {
        Hash txid = parameters.hash("txid");
        Optional<FinalityCertificate> found = node.finality(finality -> finality.contents().certificate(txid));
        if (found.isEmpty()) {
            throw PrunedHistory.of(node).notFound("this node has no finality certificate for the transaction");
        }
        FinalityCertificate certificate = found.get();
        ObjectNode json =
                Json.object()
                        .put("txid", certificate.txid().toHex())
                        .put("chain", node.chainId().toHex())
                        .put("set", certificate.set());
        var approvals = json.putArray("approvals");
        certificate
                .approvals()
                .forEach(approval ->
                        approvals
                                .addObject()
                                .put("voter", approval.voter().toHex())
                                .put("signature", approval.signature().bytes().toHex()));
        return json.put("certificate", certificate.toBytes().toHex());
    }

    private JsonNode state(Parameters parameters) throws CallException, InterruptedException {
        OutPoint outpoint =
                new OutPoint(parameters.hash("txid"), (int) parameters.optionalLong("vout", 0, 0, Integer.MAX_VALUE));
        Optional<UtxoState> state =
                node.finality(finality -> finality.state(outpoint)).or(() -> node.ledger().spent(outpoint));
        if (state.isEmpty()) {
            PrunedHistory history = PrunedHistory.of(node);
            throw history.notFound(
                    history.isPruned() ? "the output is spent, or never existed" : "there is no such output");
        }
        return LedgerJson.output(outpoint, state.get());
    }
}
