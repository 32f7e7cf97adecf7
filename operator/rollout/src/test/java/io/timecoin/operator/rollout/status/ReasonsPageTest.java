package io.timecoin.operator.rollout.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.operator.rollout.reconcile.EventReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The troubleshooting page has every reason that a user can meet. */
class ReasonsPageTest {
    private static final Path PAGE = Path.of("../../docs/troubleshoot.md");
    private static final Pattern WORD = Pattern.compile("\\w+");

    @Test
    void everyReasonOfAConditionIsExplained() throws IOException {
        assertThat(Stream.of(ConditionReason.values()).map(ConditionReason::text))
                .isSubsetOf(wordsBetween("## Conditions", "## Events"));
    }

    @Test
    void everyReasonOfAnEventIsListed() throws IOException {
        assertThat(Stream.of(EventReason.values()).map(EventReason::text))
                .isSubsetOf(wordsBetween("## Conditions", "## A node does not start"));
    }

    private static List<String> wordsBetween(String heading, String next) throws IOException {
        String page = Files.readString(PAGE);
        return WORD.matcher(page.substring(page.indexOf(heading), page.indexOf(next)))
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
