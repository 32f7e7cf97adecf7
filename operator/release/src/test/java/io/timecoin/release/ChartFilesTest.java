package io.timecoin.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart contains copies instead of symbolic links, because Flux drops links from a Git source. */
class ChartFilesTest {
    private static final Path ROOT = Path.of("../..");

    @ParameterizedTest
    @CsvSource({
        "crd.yaml, crds/timenetworks.time-coin.io.yaml",
        "alerts.yaml, manifests/monitoring/alerts.yaml",
        "dashboard.json, manifests/monitoring/dashboard.json",
        "podmonitor.yaml, manifests/monitoring/operator.yaml"
    })
    void isAPlainAndCurrentCopy(String name, String original) throws IOException {
        Path copy = ROOT.resolve("manifests/chart/files").resolve(name);
        if (Boolean.getBoolean("docs.update")) {
            Files.copy(ROOT.resolve(original), copy, StandardCopyOption.REPLACE_EXISTING);
        }

        assertThat(Files.isSymbolicLink(copy)).isFalse();
        assertThat(Files.mismatch(copy, ROOT.resolve(original)))
                .as("%s differs from %s; run this test with -Ddocs.update=true", name, original)
                .isEqualTo(-1);
    }
}
