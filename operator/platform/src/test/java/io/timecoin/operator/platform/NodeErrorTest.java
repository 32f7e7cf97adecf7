package io.timecoin.operator.platform;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeErrorTest {
    private static final String INFO = "{\"level\":\"INFO\",\"formattedMessage\":\"block committed\"}\n";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "time-node: the disk is full\n",
                "{\"level\":\"ERROR\",\"formattedMessage\":\"the disk is full\"}\n",
                "{\"log.level\":\"ERROR\",\"message\":\"the disk is full\"}\n"
            })
    void anErrorIsFoundAmongTheLinesOfAJsonLog(String error) {
        assertThat(NodeError.lastIn("ed\"}\n" + INFO + error + INFO)).contains("the disk is full");
    }

    @Test
    void aJsonLogThatJustStopsNamesNoError() {
        assertThat(NodeError.lastIn("ed\"}\n" + INFO + "{\"level\":\"ERR")).isEmpty();
    }

    @Test
    void aLongErrorIsCut() {
        assertThat(NodeError.lastIn("time-node: " + "x".repeat(2_000))).contains("x".repeat(400) + "…");
    }
}
