package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.timenet.image.AotCache;
import io.timecoin.timenet.image.Distribution;
import io.timecoin.timenet.image.NativeCode;
import java.nio.file.Path;
import java.util.ArrayList;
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
                program, AotCache.reading(ClassCache.FILE), "-Dtimenet.cache=" + ClassCache.FILE);
    }

    private static List<String> command(
            Class<?> program, List<String> cacheFlags, String property) {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                JAVA,
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-Xmx256m",
                                "-XX:-UsePerfData",
                                "-Xlog:aot=off",
                                "--enable-native-access=ALL-UNNAMED",
                                "--sun-misc-unsafe-memory-access=allow"));
        command.addAll(NativeCode.flags(HOME.resolve(Distribution.NATIVES)));
        command.addAll(cacheFlags);
        command.addAll(
                List.of(
                        property,
                        "-Dtimenet.home=" + HOME,
                        "-cp",
                        classPath(program),
                        program.getName()));
        return command;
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
                        AotCache.writing(cache),
                        "-Dtimenet.rehearsal=true");
        Command.run(command);
        assertThat(cache).isNotEmptyFile();
        return cache;
    }
}
