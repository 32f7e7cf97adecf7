package io.timecoin.timenet.bench;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.machine.Machine;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Programs that stand beside the tests of a checkout, as the launcher has built them. */
final class TestProgram {
    private TestProgram() {}

    /** The command that runs a class beside the tests of the core or of the node. */
    static List<String> command(Machine machine, String program, int argument) {
        Path modules = machine.requireCheckout().resolve("node-image");
        String classPath =
                Stream.of(
                                "core/target/*",
                                "node/target/*",
                                "node/target/lib/*",
                                "node/target/test-classes")
                        .map(part -> modules.resolve(part).toString())
                        .collect(Collectors.joining(File.pathSeparator));
        return List.of(
                machine.java().toString(),
                "-XX:+UseSerialGC",
                "-Xmx3g",
                // As the launcher runs the simulator.
                "-XX:+UseCompactObjectHeaders",
                "-XX:+IgnoreUnrecognizedVMOptions",
                "-XX:+UseTransparentHugePages",
                "-Xlog:pagesize=off",
                "--enable-native-access=ALL-UNNAMED",
                "-Djava.library.path=" + modules.resolve("node/target/native"),
                "-cp",
                classPath,
                program,
                Integer.toString(argument));
    }

    /**
     * Runs a command to its end.
     *
     * @return the lines that it has printed
     * @throws CommandException if it fails; it has told why by itself
     */
    static List<String> run(List<String> command) throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try (var output = process.inputReader()) {
            List<String> lines = output.lines().toList();
            if (process.waitFor() != 0) {
                throw CommandException.failed(
                        "the benchmark ends: this failed: " + String.join(" ", command));
            }
            return lines;
        } finally {
            process.destroyForcibly();
        }
    }
}
