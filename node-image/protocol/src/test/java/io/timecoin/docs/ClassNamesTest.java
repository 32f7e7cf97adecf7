package io.timecoin.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Class names are unambiguous, so that a reader or a search finds the intended class. */
class ClassNamesTest {
    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

    @Test
    void noNameStandsTwiceInTheProject() throws IOException {
        Map<String, List<Path>> classes;
        try (Stream<Path> files = Files.walk(PROJECT)) {
            classes =
                    files.filter(file -> file.toString().contains("/src/main/java/"))
                            .filter(file -> file.toString().endsWith(".java"))
                            .filter(file -> !file.endsWith("package-info.java"))
                            .map(PROJECT::relativize)
                            .collect(Collectors.groupingBy(file -> file.getFileName().toString()));
        }

        assertThat(classes).hasSizeGreaterThan(500);
        assertThat(classes.values()).allSatisfy(one -> assertThat(one).hasSize(1));
    }
}
