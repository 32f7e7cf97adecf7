package io.timecoin.e2e;

import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import io.timecoin.timenet.image.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A substitute for a public Java base image, built from this machine's Java runtime and C libraries. It contains no
 * product files.
 */
final class JavaBaseImage {
    static final String JAVA_HOME = "/opt/java/openjdk";
    private static final FilePermissions EXECUTABLE = FilePermissions.fromOctalString("755");

    /** A resolved library in the output of {@code ldd}. */
    private static final Pattern LIBRARY = Pattern.compile("/\\S+(?= \\(0x)");

    private JavaBaseImage() {}

    static JibContainerBuilder builder() throws IOException {
        Path java = SharedImages.javaRuntime().home();
        FileEntriesLayer.Builder layer = FileEntriesLayer.builder();
        layer.addEntryRecursive(java, AbsoluteUnixPath.get(JAVA_HOME), (_, _) -> EXECUTABLE);
        List<Path> libraries = systemLibraries(java);
        Path cLibrary = libraries.stream().filter(library -> library.endsWith("libc.so.6")).findFirst().orElseThrow();
        for (Path library : libraries) {
            // The image has no ld.so.cache, so the loader would not find a compiler's own libstdc++ in its folder.
            boolean isLoader = library.getFileName().toString().startsWith("ld-");
            Path place = isLoader ? library : cLibrary.resolveSibling(library.getFileName());
            layer.addEntry(library.toRealPath(), AbsoluteUnixPath.fromPath(place), EXECUTABLE);
        }
        return Jib.fromScratch().addFileEntriesLayer(layer.build()).addEnvironmentVariable("PATH", JAVA_HOME + "/bin");
    }

    private static List<Path> systemLibraries(Path java) throws IOException {
        List<String> ldd = new ArrayList<>(List.of("ldd"));
        for (Path folder : List.of(java, Launcher.HOME.resolve(Distribution.NATIVES))) {
            try (Stream<Path> files = Files.walk(folder)) {
                files.map(Path::toString).filter(file -> file.endsWith(".so")).forEach(ldd::add);
            }
        }
        return LIBRARY.matcher(Command.run(ldd))
                .results()
                .map(MatchResult::group)
                .map(Path::of)
                .filter(library -> !library.startsWith(java))
                .distinct()
                .toList();
    }
}
