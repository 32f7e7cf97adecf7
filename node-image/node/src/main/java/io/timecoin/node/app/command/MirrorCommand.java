package io.timecoin.node.app.command;

import io.timecoin.node.app.config.NodeConfig;
import io.timecoin.node.app.runtime.ChainMirror;
import io.timecoin.node.app.runtime.StartupLog;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code time-node mirror}: follows the chain for a continuous backup. Only the operator runs it. */
@Command(
        name = "mirror",
        description = "Keep a copy of the chain in DIR up to date, and serve it to the operator's uploader.",
        hidden = true,
        mixinStandardHelpOptions = true)
public final class MirrorCommand implements Callable<Integer> {
    @Mixin private ConfigOptions options = new ConfigOptions();

    @Parameters(paramLabel = "DIR", description = "The mirror's directory; use the same one each time.")
    private Path directory = Path.of("mirror");

    @Option(names = "--port", required = true, description = "The loopback port for the uploader.")
    private int port;

    @Override
    public Integer call() throws Exception {
        NodeConfig config = options.readMirror(directory.resolve("mirror"));
        StartupLog.configure(config.log());
        ChainMirror.open(config).follow(port);
        return NodeExitCode.STOPPED;
    }
}
