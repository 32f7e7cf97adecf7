package io.timecoin.api.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpellingTest {
    private static final List<String> NAMES = List.of("image", "labels", "replicas", "maxUnavailable");

    @ParameterizedTest
    @CsvSource({
        "imagee, image",
        "lables, labels",
        "replicasss, replicas",
        "max_unavailable, maxUnavailable",
        "maxUn, maxUnavailable"
    })
    void aMistypedOrShortenedNameIsFound(String typed, String meant) {
        assertThat(Spelling.closest(typed, NAMES)).containsExactly(meant);
    }

    @Test
    void aWordWithTooManyMistakesHasNoSuggestion() {
        assertThat(Spelling.closest("replicassss", NAMES)).isEmpty();
        assertThat(Spelling.withinOneEdit("replicass", NAMES)).contains("replicas");
        assertThat(Spelling.withinOneEdit("replicasss", NAMES)).isEmpty();
    }
}
