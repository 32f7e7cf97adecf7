package io.timecoin.timenet.command;

import io.timecoin.cli.machine.Machine;
import io.timecoin.cli.machine.NetworkFolder;
import io.timecoin.cli.machine.NodeFolder;
import io.timecoin.timenet.local.LocalNetwork;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The {@code --network} option, which selects a network by name. */
final class NetworkOption {
    @Option(
            names = {"-n", "--network"},
            paramLabel = "NAME",
            description = "The network's name. Default: the only one, or testnet.")
    private Optional<String> name = Optional.empty();

    Optional<String> name() {
        return name;
    }

    /** Returns the folder of the selected local network, which must exist. */
    NetworkFolder existing(Machine machine) {
        return machine.networks().existing(name);
    }

    /** Returns the folder of a masternode in the selected local network. */
    NodeFolder node(Machine machine, String nodeName) {
        return new LocalNetwork(machine, existing(machine)).masternode(nodeName);
    }
}
