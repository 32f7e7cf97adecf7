package io.timecoin.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The guides stay few and short enough to be read from start to finish. */
class GuidesTest {
    private static final Path DOCS = Path.of("../../docs");
    private static final Pattern WORD = Pattern.compile("\\S+");

    private static final List<String> GUIDES =
            List.of(
                    "tour.md",
                    "install.md",
                    "rollouts.md",
                    "join.md",
                    "wallet.md",
                    "testing.md",
                    "production.md",
                    "security.md",
                    "watch.md",
                    "troubleshoot.md",
                    "backups.md",
                    "disaster-recovery.md");

    /** Released messages and manifests cite these pages, which only lead to the reference. */
    private static final List<String> SIGNPOSTS =
            List.of("accepting-payments.md", "automate-upgrades.md", "backup-reference.md");

    @Test
    void everyOtherPageIsInTheReferenceOrTheDesign() throws IOException {
        try (Stream<Path> files = Files.list(DOCS)) {
            assertThat(files.filter(Files::isRegularFile).map(file -> file.getFileName().toString()))
                    .filteredOn(name -> !name.equals("README.md") && !SIGNPOSTS.contains(name))
                    .containsExactlyInAnyOrderElementsOf(GUIDES);
        }
    }

    @Test
    void theGuidesHaveAtMost25000WordsWithTheirCode() throws IOException {
        long words = 0;
        for (String page : Stream.concat(GUIDES.stream(), SIGNPOSTS.stream()).toList()) {
            words += WORD.matcher(Files.readString(DOCS.resolve(page))).results().count();
        }

        assertThat(words).isLessThanOrEqualTo(25_000);
    }

    @ParameterizedTest
    @FieldSource("GUIDES")
    void aGuideShowsACommandOrAManifestAfterAtMostOneParagraph(String guide) throws IOException {
        String[] blocks = Files.readString(DOCS.resolve(guide)).split("\n\n", -1);

        assertThat(List.of(blocks[1], blocks[2])).anyMatch(block -> block.startsWith("    "));
    }

    @Test
    void theIndexLinksEveryPage() throws IOException {
        String index = Files.readString(DOCS.resolve("README.md"));
        try (Stream<Path> files = Files.walk(DOCS, 2)) {
            assertThat(files.map(file -> DOCS.relativize(file).toString()))
                    .filteredOn(page -> page.endsWith(".md") && !page.equals("README.md") && !SIGNPOSTS.contains(page))
                    .allSatisfy(page -> assertThat(index).contains("](" + page + ")"));
        }
    }
}
