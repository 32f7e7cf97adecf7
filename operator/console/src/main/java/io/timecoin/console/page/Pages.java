package io.timecoin.console.page;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;

import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.console.chart.SampleHistory;
import io.timecoin.console.http.ConsoleHandler;
import io.timecoin.console.http.ConsoleResponse;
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
    public ConsoleResponse get(PageRequest question) throws InterruptedException {
        NetworkSnapshot snapshot = snapshots.get();
        return switch (question.part(0)) {
            case "" -> ConsoleResponse.of(OverviewPage.of(snapshot));
            case "connections" -> ConsoleResponse.of(ConnectionsPage.of(snapshot));
            case "rollout" -> ConsoleResponse.of(RolloutPage.of(snapshot));
            case "charts" -> ConsoleResponse.of(PageHeader.of(snapshot).setAll(history.json()));
            default -> explore(question, snapshot);
        };
    }

    private static ConsoleResponse explore(PageRequest question, NetworkSnapshot snapshot)
            throws InterruptedException {
        Optional<NetworkSnapshot.Node> best = snapshot.highestNode();
        if (best.isEmpty()) {
            return ConsoleResponse.error(
                    BAD_GATEWAY, "no masternode answers, so chain data is unavailable");
        }
        try (RpcClient client = new RpcClient(best.get().access())) {
            Explorer explorer = new Explorer(snapshot, client);
            String what = question.part(1);
            return switch (question.part(0)) {
                case "blocks" ->
                        what.isEmpty() ? explorer.blocks(question) : explorer.block(question);
                case "transactions" -> explorer.transaction(what);
                case "addresses" -> explorer.address(question);
                case "masternodes" -> explorer.masternode(what);
                case "search" -> explorer.search(question.value("q").orElse(""));
                default -> ConsoleResponse.error(404, "there is no page " + question.part(0));
            };
        } catch (RpcException e) {
            return ConsoleResponse.error(
                    e.code() == 0 ? BAD_GATEWAY : 404, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public ConsoleResponse post(PageRequest question) throws IOException {
        Optional<NetworkChange> change =
                question.part(0).equals("rollout")
                        ? NetworkChange.of(question.part(1))
                        : Optional.empty();
        if (change.isEmpty()) {
            return ConsoleResponse.error(
                    404,
                    "POST to /rollout/pause, /rollout/go-on, /rollout/promote or /rollout/roll-back");
        }
        try {
            network.change(change.get());
            return new ConsoleResponse.Json(202, JsonNodeFactory.instance.objectNode());
        } catch (RefusedException e) {
            return ConsoleResponse.error(409, String.valueOf(e.getMessage()));
        }
    }
}
