package io.timecoin.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackageSbomTest {
    @Test
    void itNamesTheBundledJava(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("release"), "JAVA_VERSION=\"25.0.5.1\"\nMODULES=\"java.base\"\n");

        PackageSbom.write(folder.resolve("time_1.4.0_linux-arm64.tar.gz"), "1.4.0", folder);

        assertThat(folder.resolve("time_1.4.0_linux-arm64.cdx.json"))
                .content()
                .contains("\"pkg:generic/openjdk@25.0.5.1\"");
    }
}
