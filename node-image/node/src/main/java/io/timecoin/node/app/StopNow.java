package io.timecoin.node.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A marker file in the data directory that makes a node skip its graceful shutdown wait. A file is needed because a JVM
 * that is shutting down ignores a second signal.
 */
record StopNow(Path dataDir) {
    private static final String FILE = "stop.now";

    void ask() throws IOException {
        Files.write(file(), new byte[0]);
    }

    boolean isAsked() {
        return Files.exists(file());
    }

    /** Removes a marker that was meant for an earlier process. */
    void forget() throws IOException {
        Files.deleteIfExists(file());
    }

    private Path file() {
        return dataDir.resolve(FILE);
    }
}
