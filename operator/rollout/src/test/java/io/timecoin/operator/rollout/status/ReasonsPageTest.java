package io.timecoin.operator.rollout.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.timecoin.crds.v1alpha1.status.TimeNetworkStatus;
import io.timecoin.operator.rollout.reconcile.EventReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual has every reason that a user can meet, and the CRD every condition. */
class ReasonsPageTest {
    private static final Path REASONS = Path.of("../../docs/troubleshoot.md");
    private static final Path EVENTS = Path.of("../../docs/reference/conditions.md");
    private static final Pattern WORD = Pattern.compile("\\w+");

    @Test
    void everyReasonOfAConditionIsExplained() throws IOException {
        assertThat(Stream.of(ConditionReason.values()).map(ConditionReason::text))
                .isSubsetOf(wordsOf(REASONS, "Reasons and what to do"));
    }

    @Test
    void everyReasonOfAnEventIsListed() throws IOException {
        List<String> listed = new ArrayList<>(wordsOf(EVENTS, "Events"));
        listed.addAll(wordsOf(REASONS, "Reasons and what to do"));

        assertThat(Stream.of(EventReason.values()).map(EventReason::text)).isSubsetOf(listed);
    }

    @Test
    void kubectlExplainNamesEveryCondition() throws NoSuchMethodException {
        String description =
                TimeNetworkStatus.class.getMethod("conditions").getAnnotation(JsonPropertyDescription.class).value();

        assertThat(WORD.matcher(description).results().map(MatchResult::group))
                .containsAll(Stream.of(ConditionType.values()).map(ConditionType::text).toList());
    }

    private static List<String> wordsOf(Path file, String heading) throws IOException {
        String page = Files.readString(file);
        int start = page.indexOf("## " + heading);
        return WORD.matcher(page.substring(start, page.indexOf("\n## ", start)))
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
