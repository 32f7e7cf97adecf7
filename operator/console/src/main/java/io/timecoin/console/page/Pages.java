package io.timecoin.console.page;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.console.chart.SampleHistory;
import io.timecoin.console.http.ConsoleHandler;
import io.timecoin.console.http.HttpReply;
import io.timecoin.console.http.PageRequest;
import io.timecoin.console.network.NetworkChange;
import io.timecoin.console.network.NetworkSnapshot;
import io.timecoin.console.network.RefusedException;
import io.timecoin.console.network.SnapshotCache;
import io.timecoin.console.network.WatchedNetwork;
import java.io.IOException;
import java.util.Optional;

/** Routes the console's requests to its pages and rollout operations. */
public record Pages(WatchedNetwork network, SnapshotCache snapshots, SampleHistory history)
        implements ConsoleHandler {
    private static final int BAD_GATEWAY = 502;

    @Override
    public HttpReply get(PageRequest request) throws InterruptedException {
        NetworkSnapshot snapshot = snapshots.get();
        return switch (request.part(0)) {
            case "" -> HttpReply.of(OverviewPage.of(snapshot));
            case "connections" -> HttpReply.of(ConnectionsPage.of(snapshot));
            case "rollout" -> HttpReply.of(RolloutPage.of(snapshot));
            case "charts" -> HttpReply.of(PageHeader.of(snapshot).setAll(history.json()));
            default -> explore(request, snapshot);
        };
    }

    private static HttpReply explore(PageRequest request, NetworkSnapshot snapshot)
            throws InterruptedException {
        Optional<NetworkSnapshot.Node> best = snapshot.highestNode();
        if (best.isEmpty()) {
            return HttpReply.error(
                    BAD_GATEWAY, "no masternode answers, so chain data is unavailable");
        }
        try (RpcClient client = new RpcClient(best.get().access())) {
            Explorer explorer = new Explorer(snapshot, client);
            String what = request.part(1);
            return switch (request.part(0)) {
                case "blocks" ->
                        what.isEmpty() ? explorer.blocks(request) : explorer.block(request);
                case "transactions" -> explorer.transaction(what);
                case "addresses" -> explorer.address(request);
                case "masternodes" -> explorer.masternode(what);
                case "search" -> explorer.search(request.value("q").orElse(""));
                default -> HttpReply.error(404, "there is no page " + request.part(0));
            };
        } catch (RpcException e) {
            return HttpReply.error(e.code() == 0 ? BAD_GATEWAY : 404, e.getMessage());
        }
    }

    @Override
    public HttpReply post(PageRequest request) throws IOException {
        // Earlier releases knew resume only as go-on.
        String action = request.part(1).equals("go-on") ? "resume" : request.part(1);
        Optional<NetworkChange> change =
                NetworkChange.of(action).filter(_ -> request.part(0).equals("rollout"));
        if (change.isEmpty()) {
            return HttpReply.error(
                    404,
                    "POST to /rollout/pause, /rollout/resume, /rollout/promote or /rollout/roll-back");
        }
        try {
            network.change(change.get());
            return new HttpReply.Json(202, JsonNodeFactory.instance.objectNode());
        } catch (RefusedException e) {
            return HttpReply.error(409, e.getMessage());
        }
    }
}
