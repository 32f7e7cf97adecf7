package io.timecoin.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every link in the docs, and every page and section that a comment cites, exists. */
class LinksTest {
    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

    /** Directories without sources. */
    private static final Set<String> LEFT_OUT = Set.of("target", ".git", "dist");

    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
    private static final Pattern ELSEWHERE = Pattern.compile("[a-z]+:.*");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.+?) *$");
    private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```|`[^`\n]*`");

    private static final Pattern COMMENT = Pattern.compile("(?s)/\\*.*?\\*/|(?m)(?://|^\\s*#).*$");
    private static final Pattern NEXT_LINE = Pattern.compile("\\s*\\R\\s*(?:\\*|//|#)?\\s*");

    /** Matches a page name, and the text after it if that looks like a section name. */
    private static final Pattern CITATION = Pattern.compile("([\\w/-]+\\.md)\\b(?:, (?=\\p{Lu})([^.;:)]+))?");

    /** Matches a class name with an optional method. */
    private static final Pattern NAME_OF_CODE = Pattern.compile("`(\\p{Lu}\\w+(?:\\.\\w+)?)`");

    /** Matches the manifest paths in the manual's commands. */
    private static final Pattern MANIFEST = Pattern.compile("\\bmanifests/[\\w/-]+(?:\\.yaml|\\.json)?");

    private static final Pattern DECISION = Pattern.compile("\\b[Dd]ecision (\\d+)");

    private static final Pattern RUNBOOK = Pattern.compile("(?m)^ +runbook: (\\S+#\\S+)$");

    private static final Pattern WORD = Pattern.compile("\\w+");

    /** Hundreds of links and citations name the same few pages. */
    private final Map<Path, List<String>> headingsOfPages = new HashMap<>();

    @Test
    void everyLinkOfAPageLeadsSomewhere() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : files(".md")) {
            for (Matcher link = LINK.matcher(withoutCode(page)); link.find(); ) {
                String target = link.group(1);
                if (!ELSEWHERE.matcher(target).matches() && !leadsSomewhere(page, target)) {
                    broken.add(PROJECT.relativize(page) + ": " + target);
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void everyAlertLinksASectionOfTheManual() throws IOException {
        String rules = Files.readString(PROJECT.resolve("manifests/monitoring/alerts.yaml"));
        List<String> runbooks = RUNBOOK.matcher(rules).results().map(m -> m.group(1)).toList();

        assertThat(runbooks)
                .isNotEmpty()
                .hasSameSizeAs(rules.lines().filter(line -> line.contains("- alert: ")).toList());
        for (String runbook : runbooks) {
            assertThat(leadsSomewhere(PROJECT.resolve("README.md"), runbook)).as(runbook).isTrue();
        }
    }

    /** Installed alerts, manifests and programs keep citing the manual after it has changed. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "accepting-payments.md#after-a-rewind",
                "automate-upgrades.md",
                "backup-reference.md#unproven-backups",
                "backups.md#disk-snapshots",
                "backups.md#schedule-backups-on-kubernetes",
                "backups.md#two-networks-on-one-prefix",
                "disaster-recovery.md#a-dead-host",
                "disaster-recovery.md#a-lost-quorum",
                "install.md",
                "production.md#clock-synchronisation-ntp",
                "production.md#fund-a-new-mainnet",
                "production.md#sizing-cpu-memory-and-disk",
                "rollouts.md#hold-at-the-canary",
                "security.md#tls",
                "security.md#what-stopping-payments-costs",
                "troubleshoot.md#a-node-does-not-start",
                "troubleshoot.md#a-rollout-is-stuck",
                "troubleshoot.md#collect-a-report",
                "troubleshoot.md#reasons-and-what-to-do",
                "watch.md#disk-space",
                "watch.md#find-a-missing-connection",
                "watch.md#logs",
            })
    void everyLinkInAReleasedAlertOrMessageLeadsSomewhere(String link) throws IOException {
        assertThat(leadsSomewhere(PROJECT.resolve("docs/README.md"), link)).as(link).isTrue();
    }

    private boolean leadsSomewhere(Path page, String target) throws IOException {
        String[] parts = target.split("#", 2);
        Path file = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        return Files.exists(file)
                && (parts.length == 1 || headings(file).stream().map(LinksTest::anchor).anyMatch(parts[1]::equals));
    }

    @Test
    void everyPageAndSectionThatACommentCitesIsThere() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path source : files(".java", ".yaml", ".sh", ".properties", ".xml")) {
            for (Matcher comment = COMMENT.matcher(Files.readString(source)); comment.find(); ) {
                if (!comment.group().contains(".md")) {
                    continue;
                }
                String text = NEXT_LINE.matcher(comment.group()).replaceAll(" ");
                for (Matcher citation = CITATION.matcher(text); citation.find(); ) {
                    if (!isThere(citation.group(1), citation.group(2))) {
                        broken.add(PROJECT.relativize(source) + ": " + citation.group());
                    }
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void everyManifestThatAPageNamesIsThere() throws IOException {
        Set<String> named = new HashSet<>();
        for (Path page : files(".md")) {
            MANIFEST.matcher(Files.readString(page)).results().forEach(m -> named.add(m.group()));
        }
        assertThat(named).hasSizeGreaterThan(2).allMatch(name -> Files.exists(PROJECT.resolve(name)));
    }

    @Test
    void everyDecisionThatIsCitedIsThere() throws IOException {
        Set<Integer> decisions = new HashSet<>();
        try (Stream<Path> files = Files.list(PROJECT.resolve("docs/design/decisions"))) {
            files.map(file -> file.getFileName().toString())
                    .filter(name -> Character.isDigit(name.charAt(0)))
                    .forEach(name -> decisions.add(Integer.parseInt(name.substring(0, 4))));
        }
        Set<Integer> cited = new HashSet<>();
        for (Path file : files(".java", ".md", ".yaml", ".sh")) {
            DECISION.matcher(Files.readString(file))
                    .results()
                    .forEach(citation -> cited.add(Integer.parseInt(citation.group(1))));
        }
        assertThat(cited).isNotEmpty().isSubsetOf(decisions);
    }

    @Test
    void everyNameOfCodeInTheArchitectureIsInTheCode() throws IOException {
        Set<String> names = new HashSet<>();
        for (Path source : files(".java")) {
            names.addAll(words(Files.readString(source)));
        }
        List<String> named =
                NAME_OF_CODE
                        .matcher(Files.readString(PROJECT.resolve("docs/design/architecture.md")))
                        .results()
                        .flatMap(name -> words(name.group(1)).stream())
                        .toList();
        assertThat(named).isNotEmpty().isSubsetOf(names);
    }

    private static List<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group).toList();
    }

    private boolean isThere(String page, @Nullable String section) throws IOException {
        Path file =
                Stream.of("docs/reference", "docs/design", "docs", "")
                        .map(folder -> PROJECT.resolve(folder).resolve(page))
                        .filter(Files::exists)
                        .findFirst()
                        .orElse(null);
        return file != null && (section == null || headings(file).stream().anyMatch(section::startsWith));
    }

    private List<String> headings(Path page) throws IOException {
        List<String> headings = headingsOfPages.get(page);
        if (headings == null) {
            headings = HEADING.matcher(Files.readString(page)).results().map(m -> m.group(1)).toList();
            headingsOfPages.put(page, headings);
        }
        return headings;
    }

    /** The anchor that Markdown renderers generate for a heading. */
    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-');
    }

    private static String withoutCode(Path page) throws IOException {
        return CODE.matcher(Files.readString(page)).replaceAll("");
    }

    private static List<Path> files(String... endings) throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(
                PROJECT,
                new SimpleFileVisitor<Path>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                        return LEFT_OUT.contains(folder.getFileName().toString())
                                ? FileVisitResult.SKIP_SUBTREE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        if (Stream.of(endings).anyMatch(file.toString()::endsWith)) {
                            files.add(file);
                        }
                        return FileVisitResult.CONTINUE;
                    }
                });
        return files;
    }
}
