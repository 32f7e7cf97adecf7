package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.context.ProgramFiles;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.release.Release;
import io.timecoin.timecli.TimeCli;
import io.timecoin.timecli.TrainingRun;
import io.timecoin.timenet.image.AotCache;
import io.timecoin.timenet.image.Distribution;
import io.timecoin.timenet.image.NativeCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts this build's programs as {@code ./timenet} does, but without building the project first. */
final class Launcher {
    static final Path HOME = Path.of(System.getProperty("timenet.home", ".")).toAbsolutePath();

    static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private static final class ClassCache {
        private static final Path FILE = rehearse();
    }

    private static final class TimeCliCache {
        private static final Path FILE = trainTimeCli();
    }

    private Launcher() {}

    static List<String> command(Class<?> program) {
        Path cache = program == TimeCli.class ? TimeCliCache.FILE : ClassCache.FILE;
        return command(program, AotCache.reading(cache), List.of("-Dtimenet.cache=" + cache));
    }

    /** The files of {@code timenet}, from which a command in this JVM starts a supervisor. */
    static ProgramFiles timenetFiles() {
        return new ProgramFiles(timenetJars(), Optional.of(ClassCache.FILE), HOME.resolve(Distribution.NATIVES));
    }

    /** In a fixed order, on which the AOT cache and the supervisor's build ID depend. */
    private static List<Path> timenetJars() {
        Path lib = HOME.resolve("operator/timenet/target/lib");
        return StateFiles.names(lib).stream().sorted().map(lib::resolve).toList();
    }

    private static List<String> command(Class<?> program, List<String> cacheFlags, List<String> properties) {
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
        command.addAll(properties);
        command.addAll(List.of("-Dtimenet.home=" + HOME, "-cp", classPath(program), program.getName()));
        return command;
    }

    private static String classPath(Class<?> program) {
        Stream<Path> parts;
        if (program == TimeCli.class || program == TrainingRun.class) {
            parts = Stream.of(HOME.resolve("node-image/time-cli/target/lib/*"));
        } else if (program == Release.class) {
            parts =
                    Stream.concat(
                            timenetJars().stream(),
                            Stream.of(
                                            "node-image/node/target/time-node.jar",
                                            "node-image/node/target/lib/*",
                                            "operator/release/target/time-release.jar",
                                            "operator/release/target/lib/*")
                                    .map(HOME::resolve));
        } else {
            parts = timenetJars().stream();
        }
        return parts.map(Path::toString).collect(Collectors.joining(":"));
    }

    private static Path trainTimeCli() {
        Path cache = Path.of("target", "time-cli.aot").toAbsolutePath();
        Command.run(command(TrainingRun.class, AotCache.writing(cache), List.of()));
        assertThat(cache).isNotEmptyFile();
        return cache;
    }

    private static Path rehearse() {
        Path cache = Path.of("target", "classes.aot").toAbsolutePath();
        List<String> command =
                command(
                        io.timecoin.timenet.Timenet.class,
                        AotCache.writing(cache),
                        List.of("-Dtimenet.rehearsal=true"));
        Command.run(command);
        assertThat(cache).isNotEmptyFile();
        return cache;
    }
}
