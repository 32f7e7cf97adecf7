package io.timecoin.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TarGzTest {
    /** The offset of the type flag in a tar header. */
    private static final int TYPE = 156;

    /** POSIX extended headers (x) also allow long names, but dpkg rejects packages that use them. */
    @ParameterizedTest
    @CsvSource({"99, 0", "101, L", "300, L"})
    void longNamesAreWrittenAsDpkgReadsThem(int length, char type) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        new TarGz(Instant.EPOCH)
                .write(out, "", new TreeMap<>(Map.of("n".repeat(length), new PackageEntry.Text("text"))));

        byte[] tar = new GZIPInputStream(new ByteArrayInputStream(out.toByteArray())).readAllBytes();
        assertThat((char) tar[TYPE]).isEqualTo(type);
    }
}
