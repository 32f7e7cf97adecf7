package io.timecoin.timenet.command.option;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.NetworkSelector;
import java.io.IOException;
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

    /**
     * Asks before a command destroys data of a network that is only the default among several. A script, whose standard
     * input is no terminal, is not asked.
     *
     * @param command the subcommand of timenet, for the advice after a refusal
     * @param question names the network and what is destroyed
     * @throws CommandException unless the user confirms
     */
    public void confirmDefault(
            Terminal terminal, NetworkSelector networks, String command, String question)
            throws IOException {
        if (name.isPresent() || networks.known().size() < 2 || !terminal.isInputTyped()) {
            return;
        }
        String choices =
                "There are several networks on %s: %s."
                        .formatted(networks.place(), String.join(", ", networks.known()));
        if (!terminal.confirm(choices + "\n" + question)) {
            throw CommandException.badInput(
                    "nothing was changed; name the network: timenet " + command + " -n NAME ...");
        }
    }
}
