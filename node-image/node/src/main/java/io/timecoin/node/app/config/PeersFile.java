package io.timecoin.node.app.config;

import io.timecoin.node.peers.api.ConfiguredPeer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The peer list, which may change at runtime.
 *
 * @param advertised the optional sibling file that lists the external addresses of the same nodes
 */
public record PeersFile(WatchedFile<List<ConfiguredPeer>> peers, WatchedFile<List<ConfiguredPeer>> advertised) {
    /** A separate file, because nodes of version 1.0 reject unknown keys in the peer list. */
    private static final String ADVERTISED = "advertised.yaml";

    PeersFile(Path path) {
        this(
                new WatchedFile<>(path, PeerEntries::read, Optional.empty()),
                new WatchedFile<>(path.resolveSibling(ADVERTISED), PeerEntries::read, Optional.of(List.of())));
    }
}
