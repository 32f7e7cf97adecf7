package io.timecoin.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessageTextsTest {
    @ParameterizedTest
    @CsvSource({
        "1, coin, 1 coin",
        "0, coin, 0 coins",
        "2, address, 2 addresses",
        "2, entry, 2 entries",
        "2, key, 2 keys"
    })
    void aCountAgreesWithItsNoun(long count, String noun, String expected) {
        assertThat(Plural.of(count, noun)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "it is down; timenet up brings it up again|timenet up",
                "down until timenet start gold-0, or until a rollout|timenet start gold-0",
                "run timenet up -n joined first.|timenet up -n joined",
                "use timenet node gold-0 archive DIR: it copies|timenet node gold-0 archive DIR",
                "timenet rollback goes back to time-node:1.0.0|timenet rollback",
                "see kubectl get tnet, or its log|kubectl get tnet",
                "see time-cli wallet balance for that|time-cli wallet balance",
                "(timenet upgrade --image time-node:1.5.1).|timenet upgrade --image time-node:1.5.1"
            })
    void aCommandEndsWithItsLastArgument(String message, String command) {
        assertThat(PrintedCommand.in(message))
                .extracting(found -> message.substring(found.start(), found.end()))
                .containsExactly(command);
    }

    @Test
    void onlyAnArgumentThatAShellWouldChangeIsQuoted() {
        assertThat(PrintedCommand.quote("dir/a-1.yaml")).isEqualTo("dir/a-1.yaml");
        assertThat(PrintedCommand.quote("Bob's $net")).isEqualTo("'Bob'\\''s $net'");
    }

    @Test
    void optionsFollowTheSubcommandOfEachCommand() {
        String completed =
                PrintedCommand.addOptions(
                        "run timenet stop NODE and timenet up -n a, then time-cli wallet balance",
                        command -> command.words().contains("-n") ? List.of() : List.of("-n", "b"));

        assertThat(completed)
                .isEqualTo("run timenet stop -n b NODE and timenet up -n a, then time-cli wallet balance -n b");
    }

    @Test
    void linesBreakBetweenWordsButNeverInsideACommand() {
        String message = "gold-0 is down until timenet start -n joined gold-0, or later\n  short";

        String wrapped = WordWrap.wrap(message, 24);

        assertThat(wrapped.lines())
                .containsExactly(
                        "gold-0 is down until ", "  timenet start -n joined gold-0, ", "  or later", "  short");
        assertThat(WordWrap.unwrap(wrapped)).isEqualTo(message);
    }
}
