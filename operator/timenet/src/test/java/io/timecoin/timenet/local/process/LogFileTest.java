package io.timecoin.timenet.local.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.api.text.CheckedOutput;
import io.timecoin.cli.FullDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFileTest {
    @Test
    void followingEndsWhenTheOutputCannotBeWritten(@TempDir Path folder) throws Exception {
        CheckedOutput out = FullDisk.output();

        new LogFile(Files.writeString(folder.resolve("log"), "started\n"), out).show(true);

        assertThat(out.failure()).isPresent();
    }
}
