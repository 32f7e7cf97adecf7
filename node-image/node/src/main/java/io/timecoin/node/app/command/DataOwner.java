package io.timecoin.node.app.command;

import io.timecoin.node.store.StoreFiles;
import io.timecoin.node.store.error.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Keeps root from writing to the data of another user, whose node could not open it afterwards. */
final class DataOwner {
    private static final String ROOT = "root";

    private DataOwner() {}

    /**
     * Checks that the user who runs a command may write to a directory. Users other than root are stopped by the
     * permissions, and may share a directory through its group.
     *
     * @throws StoreException with the command line to use instead
     */
    static void require(Path directory, CommandSpec command) {
        require(
                directory,
                System.getProperty("user.name"),
                command.root().commandLine().getParseResult().originalArgs());
    }

    static void require(Path directory, String user, List<String> arguments) {
        Optional<String> owner = StoreFiles.owner(directory).filter(name -> user.equals(ROOT) && !name.equals(ROOT));
        if (owner.isPresent()) {
            String words = arguments.stream().map(DataOwner::quote).collect(Collectors.joining(" "));
            // For sudo, a user without a name is # and the number.
            String name = owner.get().matches("\\d+") ? "'#" + owner.get() + "'" : owner.get();
            throw StoreException.otherOwner(directory, name, "time-node " + words);
        }
    }

    /** Gives what root has written into a directory without a store to the directory's owner. */
    static void handOver(Path directory) throws IOException {
        if (!System.getProperty("user.name").equals(ROOT) || !Files.isDirectory(directory)) {
            return;
        }
        UserPrincipal owner = Files.getOwner(directory);
        if (owner.getName().equals(ROOT)) {
            return;
        }
        try (Stream<Path> entries = Files.walk(directory.toRealPath())) {
            for (Path entry : entries.filter(found -> !Files.isSymbolicLink(found)).toList()) {
                Files.setOwner(entry, owner);
            }
        }
    }

    private static String quote(String word) {
        return word.matches("[\\w./=:+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
