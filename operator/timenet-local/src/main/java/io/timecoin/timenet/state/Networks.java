package io.timecoin.timenet.state;

import io.timecoin.cli.CommandException;
import io.timecoin.cli.context.CliContext;
import io.timecoin.cli.context.NetworkSelector;
import io.timecoin.cli.context.StateFiles;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Looks up local networks by name. */
public record Networks(Path root) {
    /** A full disk regains a few blocks now and then, which other writers take at once. */
    private static final long MIN_FREE_BYTES = 1 << 20;

    public static Networks of(CliContext context) {
        return new Networks(context.directories().networks());
    }

    public NetworkFolder network(String name) {
        NetworkSelector.checkName(name);
        return new NetworkFolder(root.resolve(name));
    }

    public List<NetworkFolder> all() {
        return StateFiles.entries(root).stream().map(NetworkFolder::new).filter(NetworkFolder::exists).toList();
    }

    /**
     * Returns the network that {@link NetworkSelector} selects.
     *
     * @throws CommandException if there is no such network
     */
    public NetworkFolder existing(Optional<String> name) {
        name.ifPresent(this::network);
        return network(selector().choose(name));
    }

    /** Whether the file system of the networks has run out of space. */
    public boolean isDiskFull() {
        return isDiskFull(root);
    }

    /** False if the file system reports no size. */
    static boolean isDiskFull(Path path) {
        File folder = path.toFile();
        return folder.getTotalSpace() > 0 && folder.getUsableSpace() < MIN_FREE_BYTES;
    }

    /** Returns the selector among these networks. */
    public NetworkSelector selector() {
        return new NetworkSelector(all().stream().map(NetworkFolder::name).toList(), "this machine");
    }

    /** Whether a command needs {@code -n} to select this network, or ought to have it because there are others. */
    public boolean needsName(String name) {
        List<String> known = selector().known();
        return known.isEmpty() ? !name.equals(NetworkSelector.DEFAULT_NAME) : !known.equals(List.of(name));
    }
}
