package io.timecoin.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackageEntryTest {
    @Test
    void aJavaBehindALinkIsPackedWithAllThatItLinksTo(@TempDir Path folder) throws IOException {
        Path java = folder.toRealPath().resolve("jdk-25");
        Files.createDirectories(java.resolve("lib"));
        Files.writeString(java.resolve("release"), "");
        Files.createSymbolicLink(java.resolve("lib/inside"), java.resolve("release"));
        Files.createSymbolicLink(java.resolve("lib/jvm.cfg"), Files.writeString(folder.resolve("etc.cfg"), ""));
        Files.createSymbolicLink(java.resolve("lib/src.zip"), Path.of("not-installed"));
        SortedMap<String, PackageEntry> tree = new TreeMap<>();

        PackageEntry.add(tree, "java", Files.createSymbolicLink(folder.resolve("default-java"), java));

        assertThat(tree)
                .isEqualTo(
                        Map.of(
                                "java/release", new PackageEntry.Copy(java.resolve("release")),
                                "java/lib/inside", new PackageEntry.Link("../release"),
                                "java/lib/jvm.cfg", new PackageEntry.Copy(java.resolve("lib/jvm.cfg"))));
    }
}
