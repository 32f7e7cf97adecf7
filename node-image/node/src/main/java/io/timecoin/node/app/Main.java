package io.timecoin.node.app;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import io.timecoin.api.text.CheckedOutput;
import io.timecoin.api.text.SecretMask;
import io.timecoin.api.text.TextLocale;
import io.timecoin.node.app.command.ArchiveCommand;
import io.timecoin.node.app.command.CheckBackupCommand;
import io.timecoin.node.app.command.ConfigCommand;
import io.timecoin.node.app.command.DataCommand;
import io.timecoin.node.app.command.InitCommand;
import io.timecoin.node.app.command.InspectCommand;
import io.timecoin.node.app.command.KeysCommand;
import io.timecoin.node.app.command.MirrorCommand;
import io.timecoin.node.app.command.NodeExitCode;
import io.timecoin.node.app.command.RunCommand;
import io.timecoin.node.app.command.SnapshotCommand;
import io.timecoin.node.app.command.StopCommand;
import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.app.config.ConfigReader;
import io.timecoin.node.store.error.StoreException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;

/** The entry point of the {@code time-node} command. */
@Command(
        name = "time-node",
        description = "Runs and maintains a TIME Coin masternode.",
        mixinStandardHelpOptions = true,
        versionProvider = Main.Version.class,
        subcommands = {
            InitCommand.class,
            RunCommand.class,
            StopCommand.class,
            ConfigCommand.class,
            KeysCommand.class,
            InspectCommand.class,
            DataCommand.CreateBackup.class,
            ArchiveCommand.class,
            MirrorCommand.class,
            CheckBackupCommand.class,
            DataCommand.Restore.class,
            DataCommand.Verify.class,
            SnapshotCommand.class,
            DataCommand.Rebuild.class,
            DataCommand.Resync.class
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:stopped on request",
            "1:runtime failure, such as a port in use",
            "2:invalid command line, configuration, genesis or key",
            "3:the data on disk cannot be used or written",
            CheckedOutput.EXIT_CODE_HELP
        })
public final class Main {
    private static final Duration LAST_ERROR_TIMEOUT = Duration.ofSeconds(30);

    private Main() {}

    /** Reports the version and the commit that the image was built from. */
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {
                "time-node "
                        + System.getenv().getOrDefault("TIME_VERSION", "unknown")
                        + " ("
                        + System.getenv().getOrDefault("TIME_COMMIT", "unknown")
                        + ")"
            };
        }
    }

    public static void main(String[] arguments) {
        TextLocale.install();
        System.exit(execute(arguments));
    }

    /**
     * Configures the JVM, runs the command and returns its exit code.
     *
     * <p>All hashing and encryption use the native crypto provider: with the single JIT compiler that jvm.options
     * enables, the JDK's SHA-256 is ten times slower and its AES a hundred times slower.
     */
    static int execute(String... arguments) {
        disableDnsCache();
        AmazonCorrettoCryptoProvider.install();
        return isPlainRun(arguments) ? run(arguments[2]) : runCommand(arguments);
    }

    /** The log bypasses this check, through {@code System.out}: a node must keep running when it cannot log. */
    private static int runCommand(String... arguments) {
        CheckedOutput out = CheckedOutput.standardOutput();
        PrintWriter results = new PrintWriter(out, true, out.charset());
        int code = commandLine().setOut(results).execute(arguments);
        results.flush();
        return out.exitCode("time-node", code, System.err);
    }

    /**
     * Disables the JVM's DNS cache, so that each dial finds a peer that has moved as soon as DNS does. By default the
     * JVM caches for 30 s regardless of the TTL, and it reads these properties only at the first lookup.
     */
    private static void disableDnsCache() {
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
    }

    /**
     * Matches the command line with which images start a node. It bypasses picocli, which would take 150 ms of the
     * one-second startup budget because the startup cache cannot hold its old class files in a verified form.
     */
    private static boolean isPlainRun(String[] arguments) {
        return arguments.length == 3 && arguments[0].equals("run") && arguments[1].equals("--config");
    }

    private static int run(String configFile) {
        try {
            return RunCommand.run(ConfigReader.read(Path.of(configFile), System.getenv(), Map.of()));
        } catch (Exception e) {
            StringWriter text = new StringWriter();
            OptionalInt code = reportFailure(e, new PrintWriter(text));
            if (code.isEmpty()) {
                e.printStackTrace(new PrintWriter(text));
            }
            printLastError(text.toString());
            return code.orElse(NodeExitCode.FAILED);
        }
    }

    /** A node that has failed must exit, and so be restarted, even if nobody reads its output. */
    private static void printLastError(String text) {
        try {
            Thread.ofPlatform().daemon().start(() -> System.err.print(text)).join(LAST_ERROR_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public static CommandLine commandLine() {
        CommandLine program = new CommandLine(new Main());
        CommandLine.IParameterExceptionHandler usage = program.getParameterExceptionHandler();
        return program.setExpandAtFiles(false)
                .setParameterExceptionHandler(
                        (error, arguments) -> usage.handleParseException(withoutSecrets(error, arguments), arguments))
                .setExecutionExceptionHandler(
                        (failure, command, _) -> reportFailure(failure, command.getErr()).orElseThrow(() -> failure));
    }

    private static CommandLine.ParameterException withoutSecrets(
            CommandLine.ParameterException error, String[] arguments) {
        String message = String.valueOf(error.getMessage());
        String masked =
                SecretMask.forInput(Stream.of(arguments).map(word -> word.replaceFirst("^--[\\w-]+=", "")).toList())
                        .apply(message);
        return masked.equals(message) ? error : new CommandLine.ParameterException(error.getCommandLine(), masked);
    }

    /** Prints an expected failure and returns its exit code; empty for a bug, which keeps its stack trace. */
    private static OptionalInt reportFailure(Exception failure, PrintWriter err) {
        return switch (failure) {
            case ConfigException bad -> printError(err, bad, NodeExitCode.BAD_CONFIGURATION);
            case StoreException refused -> printError(err, refused, NodeExitCode.DATA_REFUSED);
            case IOException io -> printError(err, io, NodeExitCode.FAILED);
            default -> OptionalInt.empty();
        };
    }

    private static OptionalInt printError(PrintWriter err, Exception failure, int exitCode) {
        err.println(SecretMask.BY_FORM.apply("time-node: " + failure.getMessage()));
        return OptionalInt.of(exitCode);
    }
}
