package io.timecoin.node.app.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.event.Level;

class LogLevelFileTest {
    @Test
    void theFileOverridesTheConfiguredLevelUntilItIsEmptyOrGone(@TempDir Path directory) throws Exception {
        Path settings = Files.writeString(directory.resolve("node.yaml"), "log: {level: warn}");
        WatchedFile<Level> file = LogLevelFile.of(ConfigReader.read(settings, Map.of(), Map.of()));
        Path path = directory.resolve("log-level.txt");
        assertThat(file.readIfChanged()).isEmpty();

        Files.writeString(path, "Debug\r\n");
        assertThat(file.readIfChanged()).contains(Level.DEBUG);

        Files.writeString(path, "");
        assertThat(file.readIfChanged()).contains(Level.WARN);

        Files.writeString(path, "loud");
        assertThatThrownBy(file::readIfChanged).hasMessageEndingWith("must be error, warn, info, debug or trace");

        Files.delete(path);
        assertThat(file.readIfChanged()).contains(Level.WARN);
    }
}
