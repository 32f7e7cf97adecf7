package io.timecoin.api.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class YamlTextTest {
    private static List<JsonNode> words(String text) {
        return YamlText.read(text, YamlText.Values.WORDS);
    }

    private static String json(String text, YamlText.Values values) {
        return YamlText.read(text, values).getFirst().toString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "off",
                "on",
                "no",
                "yes",
                "0755",
                "1_000",
                "1e3",
                "12:30:00",
                "2026-01-02",
                "1.10",
                "12e5",
                "0x10",
                "007",
                ".5",
                "~/time",
                "true"
            })
    void wordsStayAsTheyWereWritten(String word) {
        assertThat(words("a: " + word).getFirst().path("a").textValue()).isEqualTo(word);
    }

    @Test
    void typesAreThoseOfKubernetes() {
        assertThat(json("{a: off, b: 2, c: text, d: null, e: '2', f: 1.5}", YamlText.Values.TYPES))
                .isEqualTo("{\"a\":false,\"b\":2,\"c\":\"text\",\"d\":null,\"e\":\"2\",\"f\":1.5}");
    }

    @Test
    void anAliasStandsForWhatItsAnchorMarks() {
        String text =
                """
                interval: &i 2s
                again: *i
                pools:
                  - &gold {name: gold, tier: Gold, labels: {a: b}}
                  - {<<: *gold, name: silver}
                  - <<: [{name: bronze}, *gold]
                """;

        assertThat(json(text, YamlText.Values.TYPES))
                .isEqualTo(
                        "{\"interval\":\"2s\",\"again\":\"2s\",\"pools\":["
                                + "{\"name\":\"gold\",\"tier\":\"Gold\",\"labels\":{\"a\":\"b\"}},"
                                + "{\"name\":\"silver\",\"tier\":\"Gold\",\"labels\":{\"a\":\"b\"}},"
                                + "{\"name\":\"bronze\",\"tier\":\"Gold\",\"labels\":{\"a\":\"b\"}}]}");
    }

    @Test
    void aliasesThatMultiplyAreRefused() {
        StringBuilder text = new StringBuilder("a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n");
        for (int i = 1; i < 30; i++) {
            text.append("a%d: &a%d [%s]\n".formatted(i, i, ("*a" + (i - 1) + ", ").repeat(10)));
        }

        assertThatThrownBy(() -> words(text.toString()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("line 1, column ")
                .hasMessageEndingWith("aliases repeat more than 100000 values: write them out");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a: *b                 | line 1, column 4: found undefined alias b
                    a: &a [*a]            | line 1, column 4: this value holds an alias of itself
                    a: {<<: b}            | line 1, column 11: Expected mapping node or an anchor referencing mapping
                    a: 1\\nb: 2\\na: 3     | line 3, column 1: the key a appears twice
                    [a]: 1                | line 1, column 1: a key must be a scalar
                    a: 1\\n\\tb: 2        | line 2, column 1: a tab in the indentation: use spaces
                    a:\\n\\tb: 2          | line 2, column 1: a tab in the indentation: use spaces
                    ```yaml\\na: 1\\n``` | line 1, column 1: a Markdown code fence: delete this line
                    a: [                  | line 1, column 5: expected the node content, but found '<stream end>'
                    a: 1\\nb: x\\u0001     | line 2, column 5: the control character U+0001 is not allowed
                    """)
    void whatIsNoYamlIsToldWithItsPlaceAndCause(String text, String message) {
        assertThatThrownBy(() -> words(text.replace("\\n", "\n").replace("\\t", "\t").replace("\\u0001", "\u0001")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a:\n\u00A0 b:\u00A0x y",
                "---\na:\n  b: x y\n...\n---\n# nothing\n",
                "{\n\t\"a\": {\n\t\t\"b\": \"x y\"\n\t}\n}",
                "a:\n  b:\tx y"
            })
    void oddWhitespaceFromPastedTextIsIgnored(String text) {
        assertThat(words(text)).singleElement().hasToString("{\"a\":{\"b\":\"x y\"}}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{b:\t1,\ta:\t'x\ty\u00A0z'\t}",
                "# \uD83D\uDE00\nb:\t\uD83D\uDE00\na: x\ty\u00A0z\t# \t",
                "b:\t1\n\t\na: \"x\ty\u00A0z\"\n",
                "b:\t1\na: |-\n\u00A0 x\ty\u00A0z\n"
            })
    void blanksWithinValuesStay(String text) {
        assertThat(words(text).getFirst().path("a").textValue()).isEqualTo("x\ty\u00A0z");
    }

    @Test
    void documentsThatAreNotEmptyComeInTheirOrder() {
        assertThat(words("a: 1\n---\n---\nb: 2\n")).hasSize(2);
        assertThat(words("# nothing\n")).isEmpty();
    }

    @Test
    void aTextWithoutEndOfNestingIsRefused() {
        assertThatThrownBy(() -> words("[".repeat(5_000))).isInstanceOf(IllegalArgumentException.class);
    }
}
