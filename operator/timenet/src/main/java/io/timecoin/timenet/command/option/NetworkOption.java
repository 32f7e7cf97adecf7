package io.timecoin.timenet.command.option;

import io.timecoin.cli.context.CliContext;
import io.timecoin.timenet.local.LocalNetwork;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.Networks;
import io.timecoin.timenet.state.NodeFolder;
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

    /** Returns the folder of the selected local network, which must exist. */
    public NetworkFolder existing(CliContext context) {
        return Networks.of(context).existing(name);
    }

    /** Returns the folder of a masternode in the selected local network. */
    public NodeFolder node(CliContext context, String nodeName) {
        return new LocalNetwork(context, existing(context)).masternode(nodeName);
    }
}
