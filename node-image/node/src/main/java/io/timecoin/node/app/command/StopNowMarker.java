package io.timecoin.node.app.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A marker file in the data directory that makes a node skip its graceful shutdown wait. A file is needed because a JVM
 * that is shutting down ignores a second signal.
 */
record StopNowMarker(Path dataDir) {
    private static final String FILE = "stop.now";

    void create() throws IOException {
        Files.write(file(), new byte[0]);
    }

    boolean exists() {
        return Files.exists(file());
    }

    /** Removes a marker that was meant for an earlier process. */
    void delete() throws IOException {
        Files.deleteIfExists(file());
    }

    private Path file() {
        return dataDir.resolve(FILE);
    }
}
