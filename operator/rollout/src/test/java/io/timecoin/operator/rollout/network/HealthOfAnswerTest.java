package io.timecoin.operator.rollout.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class HealthOfAnswerTest {
    @Test
    void whatIsNoStatusIsTheAnswerOfSomethingElse() {
        assertThat(Health.ofAnswer("<html>", Instant.EPOCH, "1"))
                .isInstanceOfSatisfying(
                        Health.Foreign.class,
                        foreign ->
                                assertThat(foreign.answer())
                                        .startsWith("the answer is not a status"));
        assertThat(Health.ofAnswer("null", Instant.EPOCH, "1")).isInstanceOf(Health.Foreign.class);
        assertThat(Health.ofAnswer("{\"status\":\"UP\"}", Instant.EPOCH, "1"))
                .isEqualTo(new Health.Foreign("the response has no node ID"));
    }
}
