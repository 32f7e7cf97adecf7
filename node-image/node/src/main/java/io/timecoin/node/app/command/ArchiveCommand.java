package io.timecoin.node.app.command;

import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.app.config.NodeConfig;
import io.timecoin.node.app.runtime.ChainMirror;
import io.timecoin.node.app.runtime.ProgressPrinter;
import io.timecoin.node.app.runtime.StartupLog;
import io.timecoin.node.store.backup.Archive;
import io.timecoin.node.store.error.StoreException;
import io.timecoin.node.store.verify.CopyVerdict;
import java.io.Console;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.slf4j.event.Level;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code time-node archive}: creates a backup from peers, without any masternode's disk or key. */
@Command(
        name = "archive",
        description = {
            "Fetch new blocks and final payments into DIR, and keep a timestamped backup there.",
            "Every block is verified. The node's key and data are not used, and it may keep running."
        },
        mixinStandardHelpOptions = true)
public final class ArchiveCommand implements Callable<Integer> {
    /** Maximum time without a new block; long enough to dial every peer several times. */
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(3);

    @Mixin private ConfigOptions options = new ConfigOptions();
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "DIR", description = "The archive directory; use the same one each time.")
    private Path directory = Path.of("archive");

    @Option(
            names = "--keep",
            paramLabel = "COUNT",
            description = "Number of backups to keep (default: ${DEFAULT-VALUE}).")
    private int keep = 7;

    @Override
    public Integer call() throws Exception {
        if (keep < 1) {
            throw new ConfigException("--keep is " + keep + ": keep 1 backup or more");
        }
        DataOwner.require(directory.resolve("mirror"), spec);
        NodeConfig config = options.readMirror(directory.resolve("mirror"));
        configureLog(config.log());
        ChainMirror mirror = ChainMirror.open(config);
        ChainMirror.Fetched fetched = mirror.catchUp(STALL_TIMEOUT);
        if (!fetched.hasPayments()) {
            spec.commandLine()
                    .getErr()
                    .println(
                            "time-node: no peer can list its final payments, so the backup may lack those that are in no block yet. Upgrade the peers");
        }
        Archive.Added made =
                new Archive(directory)
                        .add(
                                mirror.setup().config().dataDir(),
                                mirror.setup().copyProof(),
                                Instant.now(),
                                keep,
                                ProgressPrinter.to(spec.commandLine().getErr()));
        // Nobody reads the output of a scheduled run that succeeds.
        if (made.verdict() instanceof CopyVerdict.Unproven unproven) {
            throw StoreException.unprovenBackup(made.directory(), unproven.describe());
        }
        spec.commandLine().getOut().println(made.directory() + ": verified backup up to height " + fetched.height());
        return NodeExitCode.STOPPED;
    }

    /** A scheduled run keeps the log of the temporary node. A person gets its warnings, and one line for the rest. */
    private void configureLog(NodeConfig.Log log) {
        boolean isWatched = Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
        if (isWatched && log.level() == Level.INFO) {
            StartupLog.configure(new NodeConfig.Log(log.format(), Level.WARN));
            spec.commandLine().getErr().println("fetching new blocks from the peers");
        } else {
            StartupLog.configure(log);
        }
    }
}
