package io.timecoin.timenet.container;

import io.timecoin.cli.Waiting;
import io.timecoin.cli.machine.ChildProcess;
import io.timecoin.cli.machine.Fingerprint;
import io.timecoin.cli.machine.StateFiles;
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
 * Trains the start of the testnet's supervisor with the rehearsal of the command line, which loads most of its classes.
 *
 * @param say tells a person what takes so long, and why there is no cache
 */
record TestnetTraining(JavaRuntime runtime, Consumer<String> say) {
    /** It takes seconds; on a machine that is busy with all else, minutes. */
    private static final Duration RUN_LIMIT = Duration.ofMinutes(5);

    /** Named as text, because its package depends on this one. */
    private static final String COMMAND_LINE = "io.timecoin.timenet.Timenet";

    /** The cache for a checkout's command line, trained once for the same jars, Java and flags; empty if that fails. */
    Optional<Path> cacheOf(Path checkout) throws IOException {
        List<Path> jars = TestnetImage.jars(checkout);
        Path folder = runtime.work().resolve(runtime.home().getFileName() + "-testnet");
        Path kept =
                folder.resolve(Fingerprint.of(jars, TestnetImage.JVM_FLAGS)).resolve("testnet.aot");
        if (!Files.exists(kept)) {
            say.accept("training the testnet's start, once for this build (about ten seconds)");
            StateFiles.deleteTree(folder);
            Files.createDirectories(kept.getParent());
            train(checkout, jars, kept);
        }
        return Optional.of(kept).filter(Files::exists);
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
                ChildProcess.start(
                        new ProcessBuilder(command)
                                .redirectErrorStream(true)
                                .redirectOutput(log.toFile()));
        try {
            if (!Waiting.until(RUN_LIMIT, () -> !process.isAlive()) || !Files.exists(cache)) {
                say.accept(
                        "the testnet's image has no trained cache and starts slower; see " + log);
            }
        } finally {
            process.destroyForcibly();
        }
    }
}
