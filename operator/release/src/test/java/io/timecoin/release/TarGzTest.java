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
    /** Where a header tells what it is of. */
    private static final int TYPE = 156;

    /** dpkg refuses a package with headers of POSIX (x), in which names may be long as well. */
    @ParameterizedTest
    @CsvSource({"99, 0", "101, L", "300, L"})
    void longNamesAreWrittenAsDpkgReadsThem(int length, char type) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        new TarGz(Instant.EPOCH)
                .write(
                        out,
                        "",
                        new TreeMap<>(Map.of("n".repeat(length), new PackageEntry.Text("text"))));

        byte[] tar =
                new GZIPInputStream(new ByteArrayInputStream(out.toByteArray())).readAllBytes();
        assertThat((char) tar[TYPE]).isEqualTo(type);
    }
}
