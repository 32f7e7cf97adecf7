package io.timecoin.node.store.error;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Recognizes a data directory in which a command with sudo has left files of root. */
final class ForeignFiles {
    /** Reaches the files of the database from the data directory. */
    private static final int DEPTH = 2;

    private ForeignFiles() {}

    /** Returns how to get such files back; empty if there are none. */
    static Optional<String> remedy(Path directory) {
        String user = System.getProperty("user.name");
        // A user without a name runs in a container, where the volume sets the owner.
        return user.equals("?") ? Optional.empty() : remedy(directory, user, Files::isWritable);
    }

    static Optional<String> remedy(Path directory, String user, Predicate<Path> isWritable) {
        return entries(directory, DEPTH)
                .filter(entry -> !entry.endsWith("lost+found") && !isWritable.test(entry))
                .flatMap(entry -> owner(entry).filter(owner -> !owner.equals(user)).stream())
                .findFirst()
                .map(owner ->
                        "It has files of the user %s: run `sudo chown -R %s %s`".formatted(owner, user, directory));
    }

    /** Unlike {@link Files#walk}, this passes over a directory that cannot be read. */
    private static Stream<Path> entries(Path directory, int depth) {
        String[] names = directory.toFile().list();
        if (depth == 0 || names == null) {
            return Stream.empty();
        }
        return Stream.of(names)
                .map(directory::resolve)
                .flatMap(entry -> Stream.concat(Stream.of(entry), entries(entry, depth - 1)));
    }

    private static Optional<String> owner(Path file) {
        try {
            return Optional.of(Files.getOwner(file).getName());
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }
}
