package io.timecoin.e2e.programs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.bench.BenchCommand;
import io.timecoin.node.app.Main;
import io.timecoin.release.Release;
import io.timecoin.simulator.Simulate;
import io.timecoin.timecli.TimeCli;
import io.timecoin.timenet.Timenet;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every program, run as a process, detects that its standard output is not writable. */
class LostOutputTest {
    record Program(String name, Class<?> main, String argument, int exitCode) {}

    @TempDir private Path folder;

    static Stream<Program> programs() {
        return Stream.of(
                new Program("time-cli", TimeCli.class, "--version", 6),
                new Program("timenet", Timenet.class, "--version", 6),
                new Program("timenet", BenchCommand.class, "--version", 6),
                new Program("timenet release", Release.class, "--help", 6),
                new Program("time-node", Main.class, "--version", 6),
                new Program("timenet sim", Simulate.class, "--no-such-option", 2));
    }

    @ParameterizedTest
    @MethodSource("programs")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /dev/full")
    @Tag("slow")
    void aFullDiskFailsTheProgram(Program program) throws Exception {
        Process process = java(program.main(), program.argument()).redirectOutput(new File("/dev/full")).start();

        assertThat(new String(process.getErrorStream().readAllBytes(), UTF_8))
                .contains(program.name() + ": cannot write to standard output: ");
        assertThat(process.waitFor()).isEqualTo(program.exitCode());
    }

    @Test
    void aClosedPipeIsQuiet() throws Exception {
        ProcessBuilder builder = java(Release.class, "--help");
        // The program starts only when its input ends, which is after its output was closed.
        builder.command().addAll(0, List.of("sh", "-c", "read -r _; exec \"$@\"", "sh"));
        Process process = builder.start();
        process.getInputStream().close();
        process.getOutputStream().close();

        assertThat(new String(process.getErrorStream().readAllBytes(), UTF_8))
                .doesNotContain("standard output", "Exception");
        assertThat(process.waitFor()).isZero();
    }

    private ProcessBuilder java(Class<?> main, String argument) {
        ProcessBuilder builder =
                new ProcessBuilder(
                        new ArrayList<>(
                                List.of(
                                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                        "-XX:TieredStopAtLevel=1",
                                        "-XX:+UseSerialGC",
                                        "--enable-native-access=ALL-UNNAMED",
                                        "-cp",
                                        System.getProperty("java.class.path"),
                                        main.getName(),
                                        argument)));
        builder.environment().put("XDG_STATE_HOME", folder.resolve("state").toString());
        builder.environment().put("XDG_DATA_HOME", folder.resolve("data").toString());
        return builder;
    }
}
