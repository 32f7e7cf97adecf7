package io.timecoin.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.crds.v1alpha1.spec.ChainSpec;
import io.timecoin.node.chain.Schedule;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class FullBlockRoundTest {
    @Test
    void noExtraBlockTakesThePaymentsThatAreToFillTheScheduledOne() {
        Duration interval = Duration.ofSeconds(32);

        String manifest = FullBlockRound.manifest(interval, Instant.parse("2027-01-01T00:00:00Z"));

        ChainSpec chain = TimeNetworkCodec.parse(manifest).getSpec().chain();
        assertThat(Schedule.hasExtraBlocks(chain.firstRuleSetOrDefault(), interval)).isFalse();
    }
}
