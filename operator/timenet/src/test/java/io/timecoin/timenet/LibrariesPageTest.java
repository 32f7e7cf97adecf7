package io.timecoin.timenet;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.stub.StubServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import jdk.jshell.JShell;
import jdk.jshell.SnippetEvent;
import jdk.jshell.SourceCodeAnalysis.CompletionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples in docs/reference/libraries.md run as written. */
class LibrariesPageTest {
    private static final Path PAGE = Path.of("../../docs/reference/libraries.md");
    private static final Pattern EXAMPLE = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
    private static final String IMPORTS = "import java.net.*; import java.nio.file.*; import java.util.*;";

    @Test
    void everyExampleDoesWhatItSays(@TempDir Path folder) throws IOException {
        try (StubServer node = StubServer.responding("{\"result\": 42}")) {
            List<String> examples =
                    EXAMPLE.matcher(
                                    Files.readString(PAGE)
                                            .replace(":24101", ":" + node.uri().getPort())
                                            .replace("testnet.yaml", "../../manifests/networks/testnet.yaml")
                                            .replace("coins.wallet", folder + "/coins.wallet"))
                            .results()
                            .map((MatchResult found) -> found.group(1))
                            .toList();

            assertThat(examples).hasSize(3);
            assertThat(run(examples.get(0))).contains("gold: GOLD");
            assertThat(run(examples.get(1))).isEqualTo("42\n");
            assertThat(run(examples.get(2))).startsWith("[TIME0");
        }
    }

    /** Runs code and returns its output. */
    private static String run(String code) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream before = System.out;
        try (PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
                JShell shell = JShell.builder().executionEngine("local").build()) {
            System.setOut(out);
            shell.addToClasspath(System.getProperty("java.class.path"));
            String left = IMPORTS + code;
            while (!left.isBlank()) {
                CompletionInfo next = shell.sourceCodeAnalysis().analyzeCompletion(left);
                for (SnippetEvent event : shell.eval(next.source())) {
                    assertThat(event.exception()).as(next.source()).isNull();
                    assertThat(shell.diagnostics(event.snippet()).map(found -> found.getMessage(null)))
                            .as(next.source())
                            .isEmpty();
                }
                left = next.remaining();
            }
        } finally {
            System.setOut(before);
        }
        return printed.toString(StandardCharsets.UTF_8);
    }
}
