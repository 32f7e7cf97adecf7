package io.timecoin.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Collects the release artifacts that Maven builds in the {@code release} profile. */
final class MavenArtifacts {
    /** Maps each module to the program whose bill of materials (SBOM) it builds. */
    private static final Map<String, String> SBOMS =
            Map.of(
                    "node-image/node",
                    "time-node",
                    "node-image/time-cli",
                    "time-cli",
                    "operator/timenet",
                    "timenet",
                    "operator/controller",
                    "time-operator");

    private MavenArtifacts() {}

    /**
     * Copies the SBOMs and the Maven repository.
     *
     * @param say reports artifacts that are missing because this was not a release build
     */
    static void copy(Path root, Path folder, Consumer<String> say) throws IOException {
        SortedMap<String, PackageEntry> files = new TreeMap<>();
        for (Map.Entry<String, String> bill : SBOMS.entrySet()) {
            Path written = root.resolve(bill.getKey()).resolve("target/bom.json");
            add(files, bill.getValue() + ".cdx.json", written, say);
        }
        add(files, "maven", root.resolve("target/maven"), say);
        for (Map.Entry<String, PackageEntry> file : files.entrySet()) {
            // Maven metadata holds the build time, and a fixed version resolves without it.
            if (file.getValue() instanceof PackageEntry.Copy(Path source)
                    && !file.getKey().contains("/maven-metadata")) {
                Path target = folder.resolve(file.getKey());
                Files.createDirectories(target.getParent());
                Files.copy(source, target, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private static void add(SortedMap<String, PackageEntry> files, String path, Path source, Consumer<String> say)
            throws IOException {
        if (Files.exists(source)) {
            PackageEntry.add(files, path, source);
        } else {
            say.accept(path + " is left out: the checkout was not built by ./timenet release");
        }
    }
}
