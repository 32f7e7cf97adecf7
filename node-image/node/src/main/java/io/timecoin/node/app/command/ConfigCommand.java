package io.timecoin.node.app.command;

import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.app.config.DataDirCheck;
import io.timecoin.node.app.config.GenesisLoader;
import io.timecoin.node.app.config.NodeConfig;
import io.timecoin.node.app.config.SetupFiles;
import io.timecoin.node.crypto.NodeId;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code time-node config check}: validates a configuration and reports its problems. */
@Command(
        name = "config",
        description = "Inspect the configuration.",
        mixinStandardHelpOptions = true,
        subcommands = ConfigCommand.Check.class)
public final class ConfigCommand {
    @Command(
            name = "check",
            description = "Validate the configuration, key, genesis and peers, and report all problems.",
            mixinStandardHelpOptions = true)
    static final class Check implements Callable<Integer> {
        @Mixin private ConfigOptions options = new ConfigOptions();

        @Spec private CommandSpec spec = CommandSpec.create();

        @Override
        public Integer call() throws ConfigException {
            NodeConfig config = options.readSettings();
            config.warnings().forEach(this::warn);
            String genesis =
                    GenesisLoader.find(config)
                            .map(found -> found.hash().toString())
                            .orElseGet(() -> config.genesisHash().orElseThrow() + ", which it will ask its peers for");
            SetupFiles files = SetupFiles.read(config);
            files.warnings().forEach(this::warn);
            // After the key, at which a preflight ends: it has no data directory.
            DataDirCheck.require(config);
            if (!files.rpcCredentials().problems().isEmpty()) {
                throw new ConfigException(files.rpcCredentials().problems());
            }
            spec.commandLine()
                    .getOut()
                    .println(
                            options.file()
                                    + ": good; node "
                                    + config.name()
                                    + ", id "
                                    + NodeId.of(files.signer().publicKey())
                                    + ", genesis "
                                    + genesis);
            return NodeExitCode.STOPPED;
        }

        private void warn(String warning) {
            spec.commandLine().getErr().println("warning: " + warning);
        }
    }
}
