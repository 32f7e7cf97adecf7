package io.timecoin.node.app.command;

import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.app.config.ConfigReader;
import io.timecoin.node.app.config.DataDirCheck;
import io.timecoin.node.app.config.NodeConfig;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Option;

/** Defines the {@code --config} and {@code --set} options that the commands share. */
final class ConfigOptions {
    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The configuration file (default: ${DEFAULT-VALUE}).")
    private Path file = ConfigReader.DEFAULT_FILE;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Override a setting, such as --set p2p.listen=127.0.0.1:24100. Repeatable.")
    private Map<String, String> settings = new LinkedHashMap<>();

    Path file() {
        return file;
    }

    /** Reads the configuration from the file, the environment and these options. */
    NodeConfig read() throws ConfigException {
        NodeConfig config = readSettings();
        DataDirCheck.require(config);
        return config;
    }

    /** Like {@link #read}, without a look at the data directory. */
    NodeConfig readSettings() throws ConfigException {
        return ConfigReader.read(file, System.getenv(), settings);
    }

    /** Reads the configuration of this node's mirror in a directory. */
    NodeConfig readMirror(Path directory) throws ConfigException {
        return ConfigReader.readMirror(file, System.getenv(), settings, directory);
    }
}
