package io.timecoin.console;

import static io.timecoin.console.RawHttp.LOCAL;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.timecoin.crds.v1alpha1.status.ChainStatus;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With 10-minute blocks, the block of 12:20 came at 12:02. Slots count from its slot, not from its arrival. */
class OverdueSlotsTest {
    @AutoClose private final FakeNetwork network = new FakeNetwork(1);

    OverdueSlotsTest() throws IOException {}

    @ParameterizedTest
    @CsvSource({
        "True,  AsExpected,    12:29, 0",
        "False, QuorumLost,    12:29, 0",
        "False, QuorumLost,    12:39, 0",
        "False, QuorumLost,    12:40, 1",
        "False, BlocksStopped, 13:05, 3"
    })
    void aChainThatIsAheadMissesNoSlot(String advancing, String reason, String now, long overdue) throws IOException {
        network.status =
                TimeNetworkStatus.builder()
                        .chain(ChainStatus.ofHead(43, null, at("12:20"), at("12:02"), 4, 3, null, 0))
                        .conditions(
                                List.of(
                                        new ConditionBuilder()
                                                .withType("BlocksAdvancing")
                                                .withStatus(advancing)
                                                .withReason(reason)
                                                .withMessage("")
                                                .build()))
                        .build();

        try (Console console = Console.start(network, 0, "a key", Clock.fixed(at(now), ZoneOffset.UTC))) {
            JsonNode page = RawHttp.request(console, "GET /rollout", LOCAL).json();

            assertThat(page.path("overdueSlots").asLong(-1)).isEqualTo(overdue);
            assertThat(page.path("nextSlot").asText()).isEqualTo(at("12:30").toString());
        }
    }

    private static Instant at(String time) {
        return Instant.parse("2027-01-01T" + time + ":00Z");
    }
}
