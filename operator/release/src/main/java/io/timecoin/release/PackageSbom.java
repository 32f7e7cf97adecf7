package io.timecoin.release;

import io.timecoin.cli.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes the bill of materials (SBOM) of a package for hosts, which names the Java that the package bundles. */
final class PackageSbom {
    private static final Pattern JAVA_VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"([\\w.+-]+)\"");

    private PackageSbom() {}

    /**
     * Writes {@code NAME.cdx.json} beside {@code NAME.tar.gz}. The programs have their own SBOMs.
     *
     * @param java the bundled runtime
     */
    static void write(Path archive, String version, Path java) throws IOException {
        Path release = java.resolve("release");
        Matcher found = JAVA_VERSION.matcher(Files.readString(release));
        if (!found.find()) {
            throw CommandException.badInput(release + " has no JAVA_VERSION; pass the home of a JDK to --java");
        }
        String name = archive.getFileName().toString().replace(".tar.gz", "");
        Files.writeString(
                archive.resolveSibling(name + ".cdx.json"),
                """
                {
                  "bomFormat": "CycloneDX",
                  "specVersion": "1.6",
                  "version": 1,
                  "metadata": {"component": {"type": "application", "name": "%1$s", "version": "%2$s"}},
                  "components": [
                    {
                      "type": "platform",
                      "name": "openjdk",
                      "version": "%3$s",
                      "purl": "pkg:generic/openjdk@%3$s",
                      "cpe": "cpe:2.3:a:oracle:openjdk:%3$s:*:*:*:*:*:*:*"
                    },
                    {"type": "application", "name": "time-node", "version": "%2$s"},
                    {"type": "application", "name": "time-cli", "version": "%2$s"},
                    {"type": "application", "name": "timenet", "version": "%2$s"},
                    {"type": "application", "name": "time-operator", "version": "%2$s"}
                  ]
                }
                """
                        .formatted(name, version, found.group(1)));
    }
}
