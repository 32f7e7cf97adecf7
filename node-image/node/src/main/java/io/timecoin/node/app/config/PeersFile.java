package io.timecoin.node.app.config;

import io.timecoin.node.peers.api.ConfiguredPeer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads the peer list from a file that may change at runtime. */
public final class PeersFile {
    /** A separate file, because nodes of version 1.0 reject unknown keys in the peer list. */
    private static final String ADVERTISED = "advertised.yaml";

    private final Path path;
    private final boolean isRequired;

    private FileVersion seen;

    PeersFile(Path path) {
        this(path, true);
    }

    private PeersFile(Path path, boolean isRequired) {
        this.path = path;
        this.isRequired = isRequired;
        this.seen = isRequired ? FileVersion.NEVER_READ : FileVersion.MISSING;
    }

    /** Returns the optional sibling file that lists the external addresses of the same nodes. */
    public PeersFile advertised() {
        return new PeersFile(path.resolveSibling(ADVERTISED), false);
    }

    /**
     * Returns the list if the file has changed since the last call.
     *
     * @throws ConfigException if the file is invalid or unreadable; thrown once for each version of the file
     */
    public Optional<List<ConfiguredPeer>> readIfChanged() throws ConfigException {
        FileVersion version = FileVersion.of(path);
        if (version.equals(seen)) {
            return Optional.empty();
        }
        seen = version;
        return Optional.of(
                isRequired || !version.equals(FileVersion.MISSING)
                        ? PeerEntries.read(path)
                        : List.of());
    }
}
