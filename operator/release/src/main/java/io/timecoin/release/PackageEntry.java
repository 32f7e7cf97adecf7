package io.timecoin.release;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Describes a file that a package installs. */
sealed interface PackageEntry {
    /** A copy of a local file. */
    record Copy(Path source) implements PackageEntry {}

    /** A file with this text. */
    record Text(String text) implements PackageEntry {}

    /** A symbolic link, relative to its own directory so that the package is relocatable. */
    record Link(String target) implements PackageEntry {}

    /**
     * Adds a file, or a directory's contents, under a path. A link to a file in that directory stays a link. Other
     * links would dangle on another machine, so their target is copied if it exists.
     */
    static void add(SortedMap<String, PackageEntry> tree, String path, Path source) throws IOException {
        Path root = source.toRealPath();
        try (Stream<Path> found = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : found.filter(Files::isRegularFile).toList()) {
                Path real = file.toRealPath();
                tree.put(
                        Path.of(path, root.relativize(file).toString()).toString(),
                        real.startsWith(root) && !real.equals(file)
                                ? new Link(file.resolveSibling("").relativize(real).toString())
                                : new Copy(file));
            }
        }
    }
}
