package io.timecoin.node.app;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import io.timecoin.api.text.CheckedOutput;
import io.timecoin.node.store.StoreRefused;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.Security;
import java.util.Map;
import java.util.OptionalInt;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;

/** The command line of a node. */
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
            DataCommand.MakeBackup.class,
            ArchiveCommand.class,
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
    private Main() {}

    /** What the image was built from. */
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
        System.exit(execute(arguments));
    }

    /**
     * Prepares the Java platform and does what the arguments say; returns the exit code.
     *
     * <p>Everything that hashes or encrypts uses the native crypto provider: with the node's one compiler (jvm.options)
     * the platform's own SHA-256 takes ten times as long, and its AES a hundred times.
     */
    static int execute(String... arguments) {
        lookUpNamesAnew();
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
     * Each dial asks for the address of a name, so a peer that has moved is found as soon as the DNS tells it. The
     * platform would keep an answer for 30 s, whatever its lifetime, and reads these properties at the first look-up
     * only.
     */
    private static void lookUpNamesAnew() {
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
    }

    /**
     * How images start a node. The parser of command lines is not needed for that, and it takes 150 ms of the second in
     * which a node should accept peers: its classes are in a format that no AOT cache holds.
     */
    private static boolean isPlainRun(String[] arguments) {
        return arguments.length == 3
                && arguments[0].equals("run")
                && arguments[1].equals("--config");
    }

    private static int run(String configFile) {
        try {
            return RunCommand.run(
                    ConfigReader.read(Path.of(configFile), System.getenv(), Map.of()));
        } catch (Exception e) {
            OptionalInt code = explain(e, new PrintWriter(System.err, true, System.err.charset()));
            if (code.isEmpty()) {
                e.printStackTrace();
            }
            return code.orElse(NodeExitCode.FAILED);
        }
    }

    public static CommandLine commandLine() {
        return new CommandLine(new Main())
                .setExecutionExceptionHandler((failure, command, _) ->
                        explain(failure, command.getErr()).orElseThrow(() -> failure));
    }

    /** Tells an expected failure in its own line; anything else is a defect and keeps its trace. */
    private static OptionalInt explain(Exception failure, PrintWriter err) {
        return switch (failure) {
            case BadConfiguration bad -> told(err, bad, NodeExitCode.BAD_CONFIGURATION);
            case StoreRefused refused -> told(err, refused, NodeExitCode.DATA_REFUSED);
            case IOException io -> told(err, io, NodeExitCode.FAILED);
            default -> OptionalInt.empty();
        };
    }

    private static OptionalInt told(PrintWriter err, Exception failure, int exitCode) {
        err.println("time-node: " + failure.getMessage());
        return OptionalInt.of(exitCode);
    }
}
