package io.timecoin.timenet.command.option;

import java.util.Optional;
import picocli.CommandLine.Option;

/** The {@code --network} option, which selects a network by name. */
public final class NetworkOption {
    @Option(
            names = {"-n", "--network"},
            paramLabel = "NAME",
            description = "The network's name. Default: the only one, or testnet.")
    private Optional<String> name = Optional.empty();

    public Optional<String> name() {
        return name;
    }
}
