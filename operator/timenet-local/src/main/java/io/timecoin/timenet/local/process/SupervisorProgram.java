package io.timecoin.timenet.local.process;

import io.timecoin.cli.context.Fingerprint;
import io.timecoin.cli.context.Processes;
import io.timecoin.cli.context.ProgramFiles;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.timenet.image.AotCache;
import io.timecoin.timenet.image.NativeCode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The CLI's class path, which is copied for supervisors: they run for weeks, and the next build of the checkout would
 * replace their jars.
 *
 * @param id a fingerprint of the files
 * @param cache the AOT cache, if the launcher has trained one
 * @param cryptoLibrary the crypto provider's native library, if the launcher set its folder
 */
public record SupervisorProgram(String id, List<Path> classPath, Optional<Path> cache, Optional<Path> cryptoLibrary) {
    /** Returns what a supervisor needs of the program's files. */
    public static SupervisorProgram of(ProgramFiles program) throws IOException {
        // The tools add the node's libraries; of two jars with the same name, Java uses the first.
        Set<Path> names = new HashSet<>();
        List<Path> classPath =
                program.classPath().stream()
                        .filter(part -> Files.isDirectory(part) || names.add(part.getFileName()))
                        .toList();

        Optional<Path> cryptoLibrary =
                Optional.of(program.natives().resolve(System.mapLibraryName("amazonCorrettoCryptoProvider")))
                        .filter(Files::isRegularFile);
        String id = Fingerprint.of(Stream.concat(classPath.stream(), cryptoLibrary.stream()).toList(), List.of());
        return new SupervisorProgram(id, classPath, program.cache(), cryptoLibrary);
    }

    /** Returns a copy under {@code programs}. A class path with directories, as in tests, is used in place. */
    public SupervisorProgram installedIn(Path programs) throws IOException {
        if (!classPath.stream().allMatch(Files::isRegularFile)) {
            return this;
        }
        Path installed = programs.resolve(id);
        if (!Files.isDirectory(installed)) {
            Files.createDirectories(programs);
            Path copying = Files.createTempDirectory(programs, ".copying-");
            List<Path> files = new ArrayList<>(classPath);
            cache.ifPresent(files::add);
            cryptoLibrary.ifPresent(files::add);
            for (Path file : files) {
                // The AOT cache is valid only for jars with unchanged timestamps.
                Files.copy(file, copying.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
            StateFiles.moveOnce(copying, installed);
        }
        return new SupervisorProgram(
                id,
                classPath.stream().map(jar -> installed.resolve(jar.getFileName())).toList(),
                cache.map(file -> installed.resolve(file.getFileName())),
                cryptoLibrary.map(file -> installed.resolve(file.getFileName())));
    }

    /** Deletes the copies of other builds, except those in use by a process from any state folder. */
    public void removeOthers(Path programs) {
        StateFiles.names(programs).stream()
                .filter(other -> !other.equals(id))
                .map(programs::resolve)
                .filter(other -> Processes.runningFrom(other).isEmpty())
                .forEach(StateFiles::deleteTree);
    }

    /** Returns the JVM flags for the AOT cache and the native library. */
    List<String> flags() {
        List<String> flags = new ArrayList<>();
        cache.map(AotCache::reading).ifPresent(flags::addAll);
        cryptoLibrary.map(Path::getParent).map(NativeCode::flags).ifPresent(flags::addAll);
        return flags;
    }

    /** Returns the value for {@code -cp}. */
    public String classPathText() {
        return classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
