package io.timecoin.node.app.command;

import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.store.db.DirectoryLock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code time-node stop}: stops the node that holds the lock on the data directory. */
@Command(
        name = "stop",
        description = {
            "Stop the running node and wait until it exits.",
            "As on SIGTERM, a masternode keeps signing until the others can keep a quorum without it."
        },
        mixinStandardHelpOptions = true)
public final class StopCommand implements Callable<Integer> {
    @Mixin private ConfigOptions options = new ConfigOptions();

    @Option(
            names = "--now",
            description = "Stop immediately, even if that halts the chain or a shutdown is already waiting.")
    private boolean now;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws ConfigException, IOException {
        Path dataDir = options.read().dataDir();
        ProcessHandle node =
                DirectoryLock.holder(dataDir)
                        .orElseThrow(() ->
                                new IOException(
                                        "no running node uses "
                                                + dataDir
                                                + ": it has stopped, or it has a different configuration"));
        if (now) {
            new StopNowMarker(dataDir).create();
        }
        node.destroy();
        node.onExit().join();
        spec.commandLine().getOut().println("process " + node.pid() + " has stopped");
        return NodeExitCode.STOPPED;
    }
}
