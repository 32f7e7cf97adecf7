package io.timecoin.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The README shows one manifest and starts a file. Its transcript is true only if they are the same network. */
class ReadmeManifestTest {
    private static final Path PROJECT = Path.of("../..");

    @Test
    void theManifestInTheReadmeIsTheFileThatItsFirstCommandStarts() throws IOException {
        Path readme = PROJECT.resolve("README.md");
        Stream<String> shown =
                Files.readAllLines(readme).stream()
                        .dropWhile(line -> !line.equals("```yaml"))
                        .skip(1)
                        .takeWhile(line -> !line.equals("```"));
        String started = PageCommand.of(readme).getFirst().text().replace("./timenet up ", "");

        assertThat(withoutComments(shown))
                .isEqualTo(withoutComments(Files.readString(PROJECT.resolve(started)).lines()));
    }

    private static List<String> withoutComments(Stream<String> yaml) {
        return yaml.map(line -> line.replaceFirst("\\s*#.*", "")).filter(line -> !line.isEmpty()).toList();
    }
}
