package io.timecoin.cli.context;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The files of a command line program, from which it starts its background processes.
 *
 * @param cache the AOT cache, if the launcher has trained one
 * @param natives the folder of native libraries
 */
public record ProgramFiles(List<Path> classPath, Optional<Path> cache, Path natives) {
    public ProgramFiles {
        classPath = List.copyOf(classPath);
    }

    /** Returns the files that this process runs from. */
    public static ProgramFiles ofProcess() {
        return new ProgramFiles(
                Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                        .map(Path::of)
                        .map(Path::toAbsolutePath)
                        .toList(),
                Optional.ofNullable(System.getProperty("timenet.cache")).map(Path::of).filter(Files::isRegularFile),
                Path.of(System.getProperty("java.library.path")));
    }
}
