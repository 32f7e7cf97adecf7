package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts the programs of this build as {@code ./timenet} does, which would build the project first. */
final class Launcher {
    static final Path HOME = Path.of(System.getProperty("timenet.home", ".")).toAbsolutePath();

    static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private static final class ClassCache {
        private static final Path FILE = rehearse();
    }

    private Launcher() {}

    static List<String> command(Class<?> program) {
        return command(
                program, "-XX:AOTCache=" + ClassCache.FILE, "-Dtimenet.cache=" + ClassCache.FILE);
    }

    private static List<String> command(Class<?> program, String cacheFlag, String property) {
        return List.of(
                JAVA,
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx256m",
                "-Xlog:aot=off",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                cacheFlag,
                property,
                "-Dtimenet.home=" + HOME,
                "-cp",
                classPath(program),
                program.getName());
    }

    private static String classPath(Class<?> program) {
        Stream<String> tools =
                program.getName().startsWith("io.timecoin.tools.")
                        ? Stream.of(
                                "tools/target/time-tools.jar",
                                "node-image/node/target/time-node.jar",
                                "node-image/node/target/lib/*",
                                "tools/target/release-lib/*")
                        : Stream.empty();
        return Stream.concat(Stream.of("cli/target/lib/*"), tools)
                .map(part -> HOME + "/" + part)
                .collect(Collectors.joining(":"));
    }

    private static Path rehearse() {
        Path cache = Path.of("target", "classes.aot").toAbsolutePath();
        List<String> command =
                command(
                        io.timecoin.timenet.Timenet.class,
                        "-XX:AOTCacheOutput=" + cache,
                        "-Dtimenet.rehearsal=true");
        Command.run(command);
        assertThat(cache).isNotEmptyFile();
        return cache;
    }
}
