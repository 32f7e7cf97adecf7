package io.timecoin.timenet.container;

import io.timecoin.cli.Poller;
import io.timecoin.cli.context.ChildProcess;
import io.timecoin.cli.context.Fingerprint;
import io.timecoin.cli.context.PortClaim;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.operator.platform.NodeClient;
import io.timecoin.timenet.image.AotCache;
import io.timecoin.timenet.image.NativeCode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Trains the operator's AOT cache by starting it against an empty stub API server. The cache, which the JVM writes on
 * exit, then covers informers, leader election and HTTP.
 *
 * @param say prints progress, and the reason if training fails
 */
record OperatorTraining(JavaRuntime runtime, Clock clock, Consumer<String> say) {
    /** Startup takes seconds, or minutes on a heavily loaded machine. */
    private static final Duration RUN_LIMIT = Duration.ofMinutes(5);

    /** Writing the cache on JVM exit also takes seconds. */
    private static final Duration WRITE_LIMIT = Duration.ofMinutes(5);

    /** Returns the AOT cache, trained once per set of jars, JVM and flags; empty if training fails. */
    Optional<Path> cacheOf(OperatorProgram program) throws IOException {
        String fingerprint = Fingerprint.of(program.jars(), program.jvmFlags());
        return runtime.cache("operator", fingerprint, say, cache -> train(program, cache));
    }

    private void train(OperatorProgram program, Path cache) throws IOException {
        Path log = Files.createTempFile("operator-training-", ".log");
        try (TrainingApiServer server = new TrainingApiServer();
                PortClaim ports = PortClaim.any(1);
                NodeClient client = new NodeClient(clock)) {
            URI operator = ports.block().rpcUri(0);
            Process process =
                    ChildProcess.start(
                            new ProcessBuilder(command(program, cache, server.uri(), operator))
                                    .redirectErrorStream(true)
                                    .redirectOutput(log.toFile()));
            try {
                if (!Poller.until(RUN_LIMIT, () -> !process.isAlive() || isStarted(client, operator))
                        || !process.isAlive()) {
                    warnNoCache("it did not start: " + lastLine(log));
                    return;
                }
                process.toHandle().destroy();
                if (!Poller.until(WRITE_LIMIT, () -> !process.isAlive()) || !Files.exists(cache)) {
                    warnNoCache(lastLine(log));
                }
            } finally {
                process.destroyForcibly();
            }
        } finally {
            Files.delete(log);
        }
    }

    private List<String> command(OperatorProgram program, Path cache, URI server, URI operator) {
        List<String> flags = new ArrayList<>(AotCache.writing(cache));
        flags.addAll(NativeCode.flags(program.natives()));
        flags.addAll(
                List.of(
                        "-Dquarkus.http.host=" + operator.getHost(),
                        "-Dquarkus.http.port=" + operator.getPort(),
                        "-Dquarkus.kubernetes-client.api-server-url=" + server,
                        "-Dquarkus.kubernetes-client.namespace=training"));
        List<String> command = new ArrayList<>(List.of(runtime.java().toString()));
        command.addAll(program.javaArguments(program.folder(), flags));
        return command;
    }

    /**
     * Probes like the kubelet and Prometheus, so that those code paths are trained too. The operator listens only once
     * it has fully started; it does not need any watch events.
     */
    private static boolean isStarted(NodeClient client, URI operator) {
        try {
            return !client.text(operator, "/health/ready").isEmpty()
                    && !client.text(operator, "/health/live").isEmpty()
                    && client.text(operator, "/metrics").contains("jvm_");
        } catch (IOException notYet) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void warnNoCache(String reason) {
        say.accept("the operator's image has no trained cache and starts slower: " + reason);
    }

    private static String lastLine(Path log) {
        return StateFiles.readText(log)
                .flatMap(text -> text.lines().reduce((_, last) -> last))
                .orElse("the log is empty");
    }
}
