package io.timecoin.timenet.container;

import io.timecoin.cli.Poller;
import io.timecoin.cli.context.ChildProcess;
import io.timecoin.cli.context.Fingerprint;
import io.timecoin.timenet.image.AotCache;
import io.timecoin.timenet.image.Distribution;
import io.timecoin.timenet.image.NativeCode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Trains the testnet supervisor's AOT cache with the CLI's training run, which loads most of its classes.
 *
 * @param say prints progress, and the reason if training fails
 */
record TestnetTraining(JavaRuntime runtime, Consumer<String> say) {
    /** Training takes seconds, or minutes on a heavily loaded machine. */
    private static final Duration RUN_LIMIT = Duration.ofMinutes(5);

    /** A string avoids a package cycle. */
    private static final String COMMAND_LINE = "io.timecoin.timenet.Timenet";

    /** Returns the CLI's AOT cache, trained once per set of jars, JVM and flags; empty if training fails. */
    Optional<Path> cacheOf(Path checkout) throws IOException {
        List<Path> jars = TestnetImage.jars(checkout);
        String fingerprint = Fingerprint.of(jars, TestnetImage.JVM_FLAGS);
        return runtime.cache("testnet", fingerprint, say, cache -> train(checkout, jars, cache));
    }

    private void train(Path checkout, List<Path> jars, Path cache) throws IOException {
        List<String> command = new ArrayList<>(List.of(runtime.java().toString()));
        command.addAll(TestnetImage.JVM_FLAGS);
        command.addAll(AotCache.writing(cache));
        command.addAll(NativeCode.flags(checkout.resolve(Distribution.NATIVES)));
        command.addAll(
                List.of(
                        "-Dtimenet.home=" + checkout,
                        "-Dtimenet.rehearsal=true",
                        "-cp",
                        String.join(File.pathSeparator, jars.stream().map(Path::toString).toList()),
                        COMMAND_LINE));
        Path log = cache.resolveSibling("training.log");
        Process process =
                ChildProcess.start(new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()));
        try {
            if (!Poller.until(RUN_LIMIT, () -> !process.isAlive()) || !Files.exists(cache)) {
                say.accept("the testnet's image has no trained cache and starts slower; see " + log);
            }
        } finally {
            process.destroyForcibly();
        }
    }
}
