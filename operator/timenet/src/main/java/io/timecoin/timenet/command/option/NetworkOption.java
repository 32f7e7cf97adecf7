package io.timecoin.timenet.command.option;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.Terminal;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.NetworkSelector;
import io.timecoin.timenet.output.NetworkHints;
import io.timecoin.timenet.state.Networks;
import java.io.IOException;
import java.util.List;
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

    /** Selects a network whose name has another source, such as a manifest. */
    public void select(String network) {
        name = Optional.of(network);
    }

    /**
     * Selects the network that an argument names, if there is one.
     *
     * @throws CommandException if the option names another
     */
    public void takeArgument(Optional<String> argument) {
        if (argument.isPresent() && name.isPresent() && !argument.equals(name)) {
            throw CommandException.badInput(
                    "two networks are named, %s and %s; name one".formatted(argument.get(), name.get()));
        }
        argument.ifPresent(this::select);
    }

    /**
     * Makes the commands in further messages repeat this command's selection. It is read for each message, because an
     * argument or a manifest may name the network later.
     */
    public void completeHints(CliContext context, PlatformOption on) {
        context.terminal().completeHints(message -> hints(context, on).complete(message));
    }

    private NetworkHints hints(CliContext context, PlatformOption on) {
        return on.kind() == PlatformOption.Kind.LOCAL
                ? new NetworkHints(name.filter(Networks.of(context)::needsName), List.of())
                : new NetworkHints(name, on.arguments());
    }

    /**
     * Asks before a command destroys data of a network that is only the default among several. A script, whose standard
     * input is no terminal, is not asked.
     *
     * @param command the subcommand of timenet, for the advice after a refusal
     * @param question names the network and what is destroyed
     * @throws CommandException unless the user confirms
     */
    public void confirmDefault(Terminal terminal, NetworkSelector networks, String command, String question)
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
