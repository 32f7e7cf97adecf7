package io.timecoin.cli.context;

import io.timecoin.cli.CommandException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Looks up local networks by name. */
public record Networks(Path root) {
    /** A valid Kubernetes name, short enough to prefix the names of the masternodes. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9]{0,38}[a-z0-9])?");

    public NetworkFolder network(String name) {
        if (!NAME.matcher(name).matches()) {
            throw CommandException.badInput(
                    "\""
                            + name
                            + "\" is not a valid network name: at most 40 of a-z, 0-9 and -,"
                            + " beginning and ending with a letter or digit");
        }
        return new NetworkFolder(root.resolve(name));
    }

    public List<NetworkFolder> all() {
        return StateFiles.names(root).stream()
                .map(name -> new NetworkFolder(root.resolve(name)))
                .filter(NetworkFolder::exists)
                .toList();
    }

    /**
     * Returns the network that {@link NetworkSelector} selects.
     *
     * @throws CommandException if there is no such network
     */
    public NetworkFolder existing(Optional<String> name) {
        name.ifPresent(this::network);
        List<String> known = all().stream().map(NetworkFolder::name).toList();
        return network(new NetworkSelector(known, "this machine").choose(name));
    }
}
