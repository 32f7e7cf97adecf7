package io.timecoin.node.app.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.status.DiskSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskSamplerTest {
    @TempDir private Path directory;

    @Test
    void theFirstSampleIsThereAtOnce() throws IOException {
        Files.write(directory.resolve("known-peers"), new byte[100]);
        Files.write(Files.createDirectory(directory.resolve("chain")).resolve("1"), new byte[23]);

        try (CloseStack open = new CloseStack()) {
            DiskSpace disk = DiskSampler.start(directory, _ -> {}, open).latest();

            assertThat(disk.dataBytes()).isEqualTo(123);
            assertThat(disk.totalBytes()).isEqualTo(Files.getFileStore(directory).getTotalSpace());
            assertThat(disk.freeBytes()).isPositive().isLessThan(disk.totalBytes());
            assertThat(disk.bytesPerSecond()).isEmpty();
            assertThat(disk.secondsLeft()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "10000, 999, 9000, true",
        "10000, 1001, 9000, false",
        "500000, 2000, 100, false",
        "500000, 900, 100, true",
        "0, 0, 100, false"
    })
    void aDiskIsShortBelowATenthUnlessThatIsPlenty(long totalMb, long freeMb, long dataMb, boolean isShort) {
        DiskSpace disk = DiskSpace.of(totalMb << 20, freeMb << 20, dataMb << 20, OptionalDouble.empty());

        assertThat(DiskSampler.isShort(disk)).isEqualTo(isShort);
    }
}
