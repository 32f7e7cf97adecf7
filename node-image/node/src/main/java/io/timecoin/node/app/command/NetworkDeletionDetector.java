package io.timecoin.node.app.command;

import io.timecoin.node.app.config.ConfigException;
import io.timecoin.node.app.config.NodeConfig;
import io.timecoin.node.app.config.PeerEntries;
import io.timecoin.node.peers.api.ConfiguredPeer;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.Predicate;

/**
 * Detects on Kubernetes that the network was deleted: no peer's DNS name resolves. A terminating Pod gets no other
 * signal, not even of a shortened grace period, and the masternodes would otherwise wait for each other.
 *
 * @param resolves whether a host name resolves
 */
record NetworkDeletionDetector(NodeConfig.Peers peers, Predicate<String> resolves) {
    /** Resolves in every cluster, unless DNS is down. */
    static final String CLUSTER_API_HOST = "kubernetes.default.svc";

    /** Uses the system resolver. */
    NetworkDeletionDetector(NodeConfig.Peers peers) {
        this(peers, NetworkDeletionDetector::hasAddress);
    }

    /**
     * @throws ConfigException if the peer list cannot be read
     */
    boolean isDeleted() throws ConfigException {
        if (!resolves.test(CLUSTER_API_HOST)) {
            return false;
        }
        List<ConfiguredPeer> current =
                switch (peers) {
                    case NodeConfig.Peers.Fixed(List<ConfiguredPeer> entries) -> entries;
                    case NodeConfig.Peers.InFile inFile -> PeerEntries.read(inFile.file());
                };
        return !current.isEmpty() && current.stream().map(peer -> peer.address().host()).noneMatch(resolves);
    }

    private static boolean hasAddress(String host) {
        try {
            return InetAddress.getAllByName(host).length > 0;
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
