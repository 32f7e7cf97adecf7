package io.timecoin.console.page;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.console.http.HttpReply;
import io.timecoin.console.http.PageRequest;
import io.timecoin.console.network.NetworkSnapshot;
import java.util.List;
import java.util.Optional;

/** Routes the explorer's requests to a node that has the history, and says so if none has all of it. */
final class ExplorerPages {
    private static final int NOT_FOUND = 404;
    private static final int BAD_GATEWAY = 502;

    private final ChainSources sources = new ChainSources();
    private final TransactionFees fees = new TransactionFees();
    private final BlockRows blockRows = new BlockRows();

    HttpReply get(PageRequest request, NetworkSnapshot snapshot) throws InterruptedException {
        HttpReply reply = fromBestNode(request, snapshot);
        if (reply instanceof HttpReply.Json(_, ObjectNode body)) {
            body.put("network", snapshot.name());
        }
        return reply;
    }

    private HttpReply fromBestNode(PageRequest request, NetworkSnapshot snapshot) throws InterruptedException {
        Optional<ChainSources.Source> source;
        try {
            source = sources.choose(snapshot);
        } catch (RpcException e) {
            return HttpReply.error(BAD_GATEWAY, e.getMessage());
        }
        if (source.isEmpty()) {
            List<String> states =
                    snapshot.nodes().stream().map(node -> snapshot.switchedOff(node).orElse("")).distinct().toList();
            String cause =
                    states.isEmpty() || states.contains("")
                            ? "no masternode answers"
                            : "every masternode is " + String.join(" or ", states);
            return HttpReply.error(BAD_GATEWAY, cause + ", so chain data is unavailable");
        }
        HttpReply reply = route(request, snapshot, source.get());
        long from = source.get().historyFrom();
        if (from > 0 && reply instanceof HttpReply.Json(int status, ObjectNode body)) {
            body.put("historyFrom", from);
            if (status == NOT_FOUND) {
                body.put(
                        "error",
                        "%s. History below block %d is missing, because every masternode that answers is pruned"
                                .formatted(body.path("error").asText(), from));
            }
        }
        return reply;
    }

    private HttpReply route(PageRequest request, NetworkSnapshot snapshot, ChainSources.Source source)
            throws InterruptedException {
        try (RpcClient client = new RpcClient(source.node().access())) {
            Explorer explorer = new Explorer(snapshot, client, source.historyFrom(), fees, blockRows);
            String what = request.part(1);
            return switch (request.part(0)) {
                case "blocks" -> what.isEmpty() ? explorer.blocks(request) : explorer.block(request);
                case "transactions" -> explorer.transaction(what);
                case "addresses" -> explorer.address(request);
                case "masternodes" -> explorer.masternode(what);
                case "search" -> new Search(snapshot, client).find(request.value("q").orElse(""));
                default -> HttpReply.error(NOT_FOUND, "there is no page " + request.part(0));
            };
        } catch (RpcException e) {
            boolean isOutage = e.code() == 0 || e.isTemporary();
            return HttpReply.error(isOutage ? BAD_GATEWAY : NOT_FOUND, e.getMessage());
        }
    }
}
