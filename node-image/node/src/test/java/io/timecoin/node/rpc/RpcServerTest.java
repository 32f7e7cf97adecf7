package io.timecoin.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pages, status, health and metrics, and the server itself. */
class RpcServerTest extends ServedNode {
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    RpcServerTest(@TempDir Path folder) throws IOException {
        super(folder);
    }

    @Test
    void browsersGetAPageThatMayAskNobodyElse() throws Exception {
        HttpResponse<String> answer = get("/");

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().firstValue("Content-Type")).contains("text/html; charset=utf-8");
        assertThat(answer.headers().firstValue("Content-Security-Policy"))
                .hasValueSatisfying(policy -> assertThat(policy).contains("default-src 'none'"));
        assertThat(answer.body()).contains("fetch(\"status\")").doesNotContain("innerHTML");
    }

    @Test
    void statusHasTheFieldsOfTheContractInItsOrder() throws Exception {
        HttpResponse<String> answer = get("/status");

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().firstValue("Content-Type")).contains("application/json");
        assertThat(answer.body()).isEqualToIgnoringNewLines(FakeNode.STATUS);
    }

    @Test
    void statusNamesAFailureOfPruningOrMigration() throws Exception {
        node.housekeepingFailure = Optional.of("the disk is full");

        assertThat(get("/status").body()).contains("\"housekeepingFailure\":\"the disk is full\"");
    }

    @Test
    void consensusInfoKeepsTheFourFieldsOfTheOriginal() throws Exception {
        assertThat(get("/consensus_info").body())
                .isEqualToIgnoringNewLines(
                        "{\"active_masternodes\":1,\"connected_peers\":1,"
                                + "\"pending_transactions\":0,\"finalized_transactions\":0}");
    }

    /** The table in docs/reference/api.md with this heading has exactly one row for each field of the response. */
    @ParameterizedTest
    @ValueSource(strings = {"/status", "/consensus_info", "/health/live", "/health/ready"})
    void manualSaysWhatEachFieldMeans(String path) throws Exception {
        List<String> named =
                Files.readAllLines(Path.of("../../docs/reference/api.md")).stream()
                        .dropWhile(line -> !line.startsWith("| `GET " + path + "` |"))
                        .skip(1)
                        .takeWhile(line -> line.startsWith("|"))
                        .flatMap(row -> CODE.matcher(row.split("\\|", -1)[1]).results())
                        .map(code -> code.group(1))
                        .toList();

        assertThat(named).containsExactlyElementsOf(fields("", json(get(path))).distinct().toList());
    }

    /** Field paths in jq notation, such as {@code peers[].name}. */
    private static Stream<String> fields(String path, JsonNode value) {
        return switch (value) {
            case ArrayNode list -> list.valueStream().flatMap(one -> fields(path + "[]", one));
            case ObjectNode object ->
                    object.properties().stream()
                            .flatMap(field ->
                                    fields(path + (path.isEmpty() ? "" : ".") + field.getKey(), field.getValue()));
            default -> Stream.of(path);
        };
    }

    @Test
    void nodeThatAnswersIsAlive() throws Exception {
        assertThat(get("/health/live").statusCode()).isEqualTo(200);
    }

    @Test
    void nodeThatIsNotReadySaysWhy() throws Exception {
        assertThat(get("/health/ready").statusCode()).isEqualTo(200);

        node.fallBehind();

        HttpResponse<String> behind = get("/health/ready");
        assertThat(behind.statusCode()).isEqualTo(503);
        assertThat(json(behind).path("reason").textValue()).contains("has not caught up");
        assertThat(get("/health/live").statusCode()).isEqualTo(200);
    }

    @Test
    void nodeThatDoesNotAnswerInTimeIsUnavailableAndTheQuestionIsGivenUp() throws Exception {
        restart(Duration.ofMillis(50));
        node.getStuck();

        HttpResponse<String> answer = get("/health/live");

        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(error(answer)).contains("did not answer");
        assertThat(node.interrupted().await(30, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void nodeThatShutsDownSaysSo() throws Exception {
        node.beginToStop();

        HttpResponse<String> answer = get("/status");

        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(error(answer)).isEqualTo("the node shuts down");
    }

    @Test
    void metricsAreInTheTextFormatOfPrometheus() throws Exception {
        registry.counter("time.node.example").increment();

        HttpResponse<String> answer = get("/metrics");

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().firstValue("Content-Type"))
                .hasValueSatisfying(type -> assertThat(type).startsWith("text/plain"));
        assertThat(answer.body()).contains("time_node_example_total 1.0");
    }

    @Test
    void finalizingSaysWhetherAnythingWasLeftToDo() throws Exception {
        JsonNode first = json(post("/finalize", ""));
        JsonNode second = json(post("/finalize", ""));

        assertThat(first.path("version").textValue()).isEqualTo("1.0.1");
        assertThat(first.path("changed").booleanValue()).isTrue();
        assertThat(second.path("changed").booleanValue()).isFalse();
        assertThat(second.path("message").textValue()).contains("nothing to do");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/finalize", "/open-slot", "/volume"})
    void aRolloutsRequestNeedsATokenOnLoopbackToo(String path) throws Exception {
        String body = "{\"height\": 8, \"id\": \"a\", \"origin\": \"known\"}";
        HttpRequest anonymous = HttpRequest.newBuilder(uri(path)).POST(BodyPublishers.ofString(body)).build();

        assertThat(client.send(anonymous, BodyHandlers.ofString()).statusCode()).isEqualTo(401);
        assertThat(post(path, body).statusCode()).isEqualTo(200);
    }

    @Test
    void aSlotThatIsRefusedIsAConflictWithItsReason() throws Exception {
        HttpResponse<String> answer = post("/open-slot", "{\"height\": 9}");

        assertThat(answer.statusCode()).isEqualTo(409);
        assertThat(error(answer)).isEqualTo("block 9 cannot come before its slot: the next block of this node is 8");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "8",
                "{",
                "{}",
                "{\"height\": \"8\"}",
                "{\"height\": 8.5}",
                "{\"height\": 18446744073709551624}"
            })
    void aRequestForASlotMustNameAHeight(String body) throws Exception {
        HttpResponse<String> answer = post("/open-slot", body);

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(error(answer)).contains("must name the height");
    }

    @Test
    void aNoticeIsAnsweredWithWhetherTheVolumeIsVerified() throws Exception {
        assertThat(post("/volume", "{\"id\": \"a\", \"origin\": \"vouched\"}").body()).contains("\"verified\":true");
        assertThat(post("/volume", "{\"id\": \"a\", \"origin\": \"replaced\"}").body()).contains("\"verified\":false");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "{\"id\": \"a\"}",
                "{\"id\": 7, \"origin\": \"known\"}",
                "{\"id\": \"\", \"origin\": \"known\"}",
                "{\"id\": \"a\\nb\", \"origin\": \"known\"}",
                "{\"id\": \"a\", \"origin\": \"new\"}"
            })
    void aNoticeMustNameAVolumeAndItsOrigin(String body) throws Exception {
        HttpResponse<String> answer = post("/volume", body);

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(error(answer)).contains("must name the volume");
    }

    @Test
    void unknownPathIsAnsweredWithWhatIsThere() throws Exception {
        HttpResponse<String> answer = get("/stats?x=1");

        assertThat(answer.statusCode()).isEqualTo(404);
        assertThat(error(answer)).isEqualTo("not found: /stats");
        assertThat(json(answer).path("available").toString()).contains("GET /status", "GET /metrics", "POST /rpc");
    }

    @Test
    void wrongMethodIsAnsweredWithTheRightOne() throws Exception {
        HttpResponse<String> answer = get("/finalize");

        assertThat(answer.statusCode()).isEqualTo(405);
        assertThat(answer.headers().firstValue("Allow")).contains("POST, OPTIONS");
        assertThat(error(answer)).isEqualTo("GET is not allowed on /finalize");
    }

    @Test
    void stopIsPassedOn() throws Exception {
        assertThat(result("stop").textValue()).isEqualTo("the node stops");
        assertThat(node.isStopped()).isTrue();
    }

    @Test
    void portInUseIsNamedWithWhatToDo() {
        assertThatThrownBy(() -> RpcServer.start(settings(server().address(), cookie), node, feed, registry))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("port " + server().address().getPort())
                .hasMessageContaining("in use")
                .hasMessageContaining("Stop the program that holds the port");
    }

    @Test
    void closedServerFreesItsPort() throws Exception {
        restart(settings(server().address(), cookie));

        assertThat(get("/health/live").statusCode()).isEqualTo(200);
    }
}
