package io.timecoin.node.rpc.feed;

import static io.timecoin.node.rpc.jsonrpc.Invokers.DIRECT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.rpc.http.HttpLimits;
import io.timecoin.node.rpc.http.Json;
import io.timecoin.node.rpc.http.MemoryBudget;
import io.timecoin.node.rpc.jsonrpc.JsonRpc;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubscribedClientTest {
    private final AtomicInteger wakes = new AtomicInteger();
    private final NoticeFeed feed = new NoticeFeed();
    private final SubscribedClient client =
            new SubscribedClient(
                    feed,
                    new MemoryBudget(HttpLimits.DEFAULT.memoryBytes()),
                    wakes::incrementAndGet);
    private final JsonRpc rpc = new JsonRpc(client.methods());

    @Test
    void waitingNoticesAndSubjectsShareTheMemoryBudget() throws Exception {
        SubscribedClient slow = new SubscribedClient(feed, new MemoryBudget(8_192), () -> {});
        JsonRpc calls = new JsonRpc(slow.methods());
        String subscribe = "{\"id\":1,\"method\":\"subscribe\",\"params\":[\"blocks\",[%s]]}";
        String filtered = subscribe.formatted("\"" + "ab".repeat(32) + "\"");
        assertThat(calls.answer(subscribe.formatted(""), _ -> true, DIRECT)).isPresent();

        for (int block = 0; block < 100; block++) {
            feed.publish(
                    Topic.BLOCKS,
                    () -> new Notice(Topic.BLOCKS, Set.of(), Json.object()),
                    Stream::empty);
        }

        assertThat(calls.answer(filtered, _ -> true, DIRECT).orElseThrow().toString())
                .contains("BUSY");
        assertThat(slow.next()).get().asString().contains("\"missed\":86");
        assertThat(calls.answer(filtered, _ -> true, DIRECT).orElseThrow().path("error").isNull())
                .isTrue();
    }

    @Test
    void noticeIsMadeOnlyIfSomebodyWantsIt() throws Exception {
        AtomicInteger made = new AtomicInteger();
        feed.publish(Topic.UTXOS, () -> notice(made.incrementAndGet(), "a"), Stream::empty);
        subscribe("\"utxos\"");
        feed.publish(Topic.BLOCKS, () -> notice(made.incrementAndGet(), "a"), Stream::empty);
        feed.publish(Topic.UTXOS, () -> notice(made.incrementAndGet(), "a"), Stream::empty);

        assertThat(made).hasValue(1);
        assertThat(wakes).hasValue(1);
    }

    @Test
    void noticesOfOtherSubjectsAreLeftOut() throws Exception {
        String wanted = Hash.ZERO + ":1";
        subscribe("\"utxos\",[\"%s\",\"%s:2\"]".formatted(wanted, Hash.ZERO));
        publish(1, "a");
        publish(2, "a", wanted);

        assertThat(next().at("/params/event/n").intValue()).isEqualTo(2);
        assertThat(client.next()).isEmpty();
    }

    @Test
    void noticesBeyondTheQueueAreDroppedAndTheNextDeliveredOneSaysHowMany() throws Exception {
        subscribe("\"utxos\"");
        for (int i = 0; i < Subscription.MAX_WAITING + 5; i++) {
            publish(i, "a");
        }

        assertThat(next().at("/params/missed").intValue()).isEqualTo(5);
        assertThat(next().at("/params/missed").intValue()).isZero();
        publish(-1, "a");
        for (int i = 2; i < Subscription.MAX_WAITING; i++) {
            assertThat(next().at("/params/event/n").intValue()).isEqualTo(i);
        }
        assertThat(next().at("/params/event/n").intValue()).isEqualTo(-1);
        assertThat(client.next()).isEmpty();
    }

    @Test
    void closedClientIsToldNothingAndCannotSubscribe() throws Exception {
        subscribe("\"utxos\"");
        client.close();
        publish(1, "a");

        assertThat(client.next()).isEmpty();
        assertThat(subscribe("\"utxos\"").path("error").isMissingNode()).isFalse();
    }

    @Test
    void subscriptionsOfOneClientAreLimited() throws Exception {
        for (int i = 0; i < 32; i++) {
            assertThat(subscribe("\"blocks\"").path("error").isMissingNode()).isTrue();
        }

        assertThat(subscribe("\"blocks\"").at("/error/message").textValue())
                .contains("at most 32 subscriptions");
    }

    @ParameterizedTest
    @CsvSource({
        "finality, TIME0nonsense",
        "transactions, 7",
        "masternodes, TIME05nNNWdKkeDKbDY4rZF7keG3mhP7vw8Dwm"
    })
    void aSubjectThatNoNoticeCanHaveIsRefused(String topic, String subject) throws Exception {
        assertThat(
                        subscribe("\"%s\",[\"%s\"]".formatted(topic, subject))
                                .at("/error/message")
                                .textValue())
                .startsWith("the topic " + topic + " cannot be filtered by");
    }

    private JsonNode subscribe(String params) throws Exception {
        return rpc.answer(
                        "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"subscribe\",\"params\":["
                                + params
                                + "]}",
                        _ -> true,
                        DIRECT)
                .orElseThrow();
    }

    private void publish(int number, String... subjects) {
        feed.publish(Topic.UTXOS, () -> notice(number, subjects), Stream::empty);
    }

    private JsonNode next() throws Exception {
        return Json.parse(client.next().orElseThrow());
    }

    private static Notice notice(int number, String... subjects) {
        return new Notice(Topic.UTXOS, Set.of(subjects), Json.object().put("n", number));
    }
}
