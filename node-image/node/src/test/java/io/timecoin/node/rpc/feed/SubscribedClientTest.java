package io.timecoin.node.rpc.feed;

import static io.timecoin.node.rpc.jsonrpc.Invokers.DIRECT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.timecoin.node.chain.BlockRules;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.rpc.http.HttpLimits;
import io.timecoin.node.rpc.http.Json;
import io.timecoin.node.rpc.http.MemoryBudget;
import io.timecoin.node.rpc.jsonrpc.JsonRpc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubscribedClientTest {
    /** An output takes at least 50 bytes. */
    private static final int OUTPUTS_OF_A_FULL_BLOCK = BlockRules.MAX_BLOCK_BYTES / 50;

    private final AtomicInteger wakes = new AtomicInteger();
    private final NoticeFeed feed = new NoticeFeed();
    private final SubscribedClient client =
            new SubscribedClient(feed, new MemoryBudget(HttpLimits.DEFAULT.memoryBytes()), wakes::incrementAndGet);
    private final JsonRpc rpc = new JsonRpc(client.methods());

    @Test
    void subjectsCountAgainstTheMemoryBudgetUntilTheirSubscriptionEnds() throws Exception {
        JsonRpc calls = new JsonRpc(new SubscribedClient(feed, new MemoryBudget(200), () -> {}).methods());
        String subscribe = "{\"id\":1,\"method\":\"subscribe\",\"params\":[\"blocks\",[\"%s\"]]}".formatted(Hash.ZERO);
        String unsubscribe = "{\"id\":1,\"method\":\"unsubscribe\",\"params\":[\"1\"]}";
        List<String> answers = new ArrayList<>();

        for (String call : List.of(subscribe, subscribe, unsubscribe, subscribe)) {
            answers.add(calls.answer(call, _ -> true, DIRECT).orElseThrow().toString());
        }

        assertThat(answers).map(answer -> answer.contains("BUSY")).containsExactly(false, true, false, false);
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
    @Tag("slow")
    void noNoticeOfAFullBlockIsLostBeforeTheClientCanRead() throws Exception {
        subscribe("\"utxos\"");
        IntStream.range(0, OUTPUTS_OF_A_FULL_BLOCK).forEach(this::publishOutput);

        assertThat(Stream.generate(client::next).takeWhile(Optional::isPresent))
                .hasSize(OUTPUTS_OF_A_FULL_BLOCK)
                .allMatch(notice -> notice.orElseThrow().contains("\"missed\":0,"));
    }

    @Test
    @Tag("slow")
    void aSlowClientLosesItsOldestNoticesAndTheNextOneSaysHowMany() throws Exception {
        subscribe("\"utxos\"");
        IntStream.range(0, 2 * OUTPUTS_OF_A_FULL_BLOCK).forEach(this::publishOutput);

        assertThat(feed.backlog().used()).isLessThanOrEqualTo(NoticeFeed.BACKLOG_BYTES);
        JsonNode first = next();
        int missed = first.at("/params/missed").intValue();
        assertThat(missed).isPositive();
        assertThat(first.at("/params/event/outpoint").textValue()).endsWith(":" + missed);
        assertThat(next().at("/params/missed").intValue()).isZero();
        client.close();
        assertThat(feed.backlog().used()).isZero();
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

        assertThat(subscribe("\"blocks\"").at("/error/message").textValue()).contains("at most 32 subscriptions");
    }

    @ParameterizedTest
    @CsvSource({"finality, TIME0nonsense", "transactions, 7", "masternodes, TIME05nNNWdKkeDKbDY4rZF7keG3mhP7vw8Dwm"})
    void aSubjectThatNoNoticeCanHaveIsRefused(String topic, String subject) throws Exception {
        assertThat(subscribe("\"%s\",[\"%s\"]".formatted(topic, subject)).at("/error/message").textValue())
                .startsWith("the topic " + topic + " cannot be filtered by");
    }

    private JsonNode subscribe(String params) throws Exception {
        return rpc.answer(
                        "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"subscribe\",\"params\":[" + params + "]}",
                        _ -> true,
                        DIRECT)
                .orElseThrow();
    }

    private void publish(int number, String... subjects) {
        feed.publish(Topic.UTXOS, () -> notice(number, subjects), Stream::empty);
    }

    private void publishOutput(int vout) {
        ObjectNode event = Json.object().put("outpoint", "ab".repeat(32) + ":" + vout).put("state", "Unspent");
        feed.publish(Topic.UTXOS, () -> new Notice(Topic.UTXOS, Set.of(), event), Stream::empty);
    }

    private JsonNode next() throws Exception {
        return Json.parse(client.next().orElseThrow());
    }

    private static Notice notice(int number, String... subjects) {
        return new Notice(Topic.UTXOS, Set.of(subjects), Json.object().put("n", number));
    }
}
