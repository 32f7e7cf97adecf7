package io.timecoin.node.app.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.status.DiskSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSamplerTest {
    @TempDir private Path directory;

    @Test
    void theFirstSampleIsThereAtOnce() throws IOException {
        Files.write(directory.resolve("known-peers"), new byte[100]);
        Files.write(Files.createDirectory(directory.resolve("chain")).resolve("1"), new byte[23]);

        try (CloseStack open = new CloseStack()) {
            DiskSpace disk = DiskSampler.start(directory, open).latest();

            assertThat(disk.dataBytes()).isEqualTo(123);
            assertThat(disk.totalBytes()).isEqualTo(Files.getFileStore(directory).getTotalSpace());
            assertThat(disk.freeBytes()).isPositive().isLessThan(disk.totalBytes());
            assertThat(disk.bytesPerSecond()).isEmpty();
            assertThat(disk.secondsLeft()).isEmpty();
        }
    }
}
