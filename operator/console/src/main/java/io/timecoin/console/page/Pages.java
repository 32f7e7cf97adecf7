package io.timecoin.console.page;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.timecoin.api.RpcClient;
import io.timecoin.api.RpcException;
import io.timecoin.console.chart.SampleHistory;
import io.timecoin.console.http.Answer;
import io.timecoin.console.http.PageRequest;
import io.timecoin.console.http.Site;
import io.timecoin.console.network.Look;
import io.timecoin.console.network.Looks;
import io.timecoin.console.network.NetworkChange;
import io.timecoin.console.network.RefusedException;
import io.timecoin.console.network.WatchedNetwork;
import java.io.IOException;
import java.util.Optional;

/** Routes the console's requests to its pages and rollout operations. */
public record Pages(WatchedNetwork network, Looks looks, SampleHistory history) implements Site {
    private static final int NO_GATEWAY = 502;

    @Override
    public Answer get(PageRequest question) throws InterruptedException {
        Look look = looks.now();
        return switch (question.part(0)) {
            case "" -> Answer.of(Overview.of(look));
            case "connections" -> Answer.of(Connections.of(look));
            case "rollout" -> Answer.of(RolloutPage.of(look));
            case "charts" -> Answer.of(Overview.header(look).setAll(history.json()));
            default -> explore(question, look);
        };
    }

    private static Answer explore(PageRequest question, Look look) throws InterruptedException {
        Optional<Look.Node> best = look.best();
        if (best.isEmpty()) {
            return Answer.error(NO_GATEWAY, "no masternode answers, so chain data is unavailable");
        }
        try (RpcClient client = new RpcClient(best.get().access())) {
            Explorer explorer = new Explorer(look, client);
            String what = question.part(1);
            return switch (question.part(0)) {
                case "blocks" ->
                        what.isEmpty() ? explorer.blocks(question) : explorer.block(question);
                case "transactions" -> explorer.transaction(what);
                case "addresses" -> explorer.address(question);
                case "masternodes" -> explorer.masternode(what);
                case "search" -> explorer.search(question.value("q").orElse(""));
                default -> Answer.error(404, "there is no page " + question.part(0));
            };
        } catch (RpcException e) {
            return Answer.error(e.code() == 0 ? NO_GATEWAY : 404, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Answer post(PageRequest question) throws IOException {
        Optional<NetworkChange> change =
                question.part(0).equals("rollout")
                        ? NetworkChange.of(question.part(1))
                        : Optional.empty();
        if (change.isEmpty()) {
            return Answer.error(
                    404,
                    "POST to /rollout/pause, /rollout/go-on, /rollout/promote or /rollout/roll-back");
        }
        try {
            network.change(change.get());
            return new Answer.Json(202, JsonNodeFactory.instance.objectNode());
        } catch (RefusedException e) {
            return Answer.error(409, String.valueOf(e.getMessage()));
        }
    }
}
