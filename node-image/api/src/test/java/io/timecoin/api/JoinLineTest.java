package io.timecoin.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JoinLineTest {
    private static final String GENESIS = "fc8b".repeat(16);
    private static final String BLOCK = "5f2b".repeat(16);
    private static final String TEXT = "time-join:testnet/" + GENESIS + "/120000/" + BLOCK + "/seed.example:24100";
    private static final JoinLine LINE =
            new JoinLine("testnet", GENESIS, 120_000, BLOCK, List.of("seed.example:24100"), List.of());

    @Test
    void itIsOneTextThatAShellLeavesAsItIs() {
        JoinLine several =
                new JoinLine("mainnet", GENESIS, 0, GENESIS, List.of("[2001:db8::1]:24000", "b:24001"), List.of());

        assertThat(LINE).hasToString(TEXT);
        assertThat(several.toString()).endsWith("/2001:db8::1:24000,b:24001").matches("[A-Za-z0-9:/.,-]+");
        assertThat(JoinLine.parse(several.toString())).isEqualTo(several);
    }

    /** LINE is the placeholder for the join string. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "LINE",
                "  LINE\n",
                "$ ./timenet join LINE",
                "\u201cLINE\u201d",
                "`LINE`, see you there",
                "Join us: LINE. Two masternodes are enough.",
                "<LINE>",
                "'LINE' --masternodes 2",
                "\u200bLINE\ufeff",
            })
    void whatComesAlongWhenPastedIsLeftOut(String pasted) {
        assertThat(JoinLine.parse(pasted.replace("LINE", TEXT))).isEqualTo(LINE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n    ", "\\\n", "\n> ", " \n\t"})
    void aLineThatWasBrokenIsWhole(String lineBreak) {
        StringBuilder pasted = new StringBuilder(TEXT);
        for (int place = TEXT.length() - 9; place > 0; place -= 60) {
            pasted.insert(place, lineBreak);
        }

        assertThat(JoinLine.parse(pasted.toString())).isEqualTo(LINE);
    }

    @Test
    void capitalsMeanTheSame() {
        String shouted = TEXT.substring(0, TEXT.lastIndexOf('/')).toUpperCase(Locale.ROOT);

        assertThat(JoinLine.parse(shouted + "/seed.example:24100")).isEqualTo(LINE);
    }

    @ParameterizedTest
    @CsvSource({
        "0, begins with time-join:",
        "5, begins with time-join:",
        "12, cut off before the hash of the genesis",
        "18, cut off before the hash of the genesis",
        "50, cut off before the height of a block",
        "90, cut off before the hash of that block",
        "155, cut off before an address",
        "160, is not the address of a node",
    })
    void aPieceOfItTellsWhatIsMissing(int characters, String message) {
        assertThatThrownBy(() -> JoinLine.parse(TEXT.substring(0, characters)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({
        "testnet, testent",
        "fc8bfc8b, fc8b",
        "120000, -1",
        "24100, 65536",
        "24100, 0",
        "24100, 00",
        "24100, 00000",
    })
    void aDamagedPartIsNamed(String part, String damaged) {
        assertThatThrownBy(() -> JoinLine.parse(TEXT.replaceFirst(part, damaged)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("is not");
    }

    @Test
    void itCarriesTheRecordsOfARecoveredChain() {
        JoinLine recovered =
                new JoinLine(
                        "testnet",
                        GENESIS,
                        120_000,
                        BLOCK,
                        LINE.addresses(),
                        List.of("7-" + BLOCK, "90-" + BLOCK + "-" + GENESIS));
        String text = TEXT + "/recovered/7-" + BLOCK + ",90-" + BLOCK + "-" + GENESIS;

        assertThat(recovered).hasToString(text);
        assertThat(JoinLine.parse("join with " + text + ", please")).isEqualTo(recovered);
        assertThatThrownBy(() -> JoinLine.parse(text.substring(0, text.length() - 1)))
                .hasMessageContaining("is not a whole recovery ID");
    }
}
