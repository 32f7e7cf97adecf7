package io.timecoin.node.app;

import io.timecoin.node.peers.ConfiguredPeer;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.Predicate;

/**
 * Detects on Kubernetes that the network was deleted: no peer's DNS name resolves. A terminating Pod gets no other
 * signal, not even of a shortened grace period, and the masternodes would otherwise wait for each other.
 *
 * @param isKnown whether a host name resolves
 */
record DeletedNetwork(NodeConfig.Peers peers, Predicate<String> isKnown) {
    /** Resolves in every cluster, unless DNS is down. */
    static final String ALWAYS_KNOWN = "kubernetes.default.svc";

    /** Uses the system resolver. */
    DeletedNetwork(NodeConfig.Peers peers) {
        this(peers, DeletedNetwork::hasAddress);
    }

    /** @throws BadConfiguration if the peer list cannot be read */
    boolean isOurs() throws BadConfiguration {
        if (!isKnown.test(ALWAYS_KNOWN)) {
            return false;
        }
        List<ConfiguredPeer> current =
                switch (peers) {
                    case NodeConfig.Peers.Fixed(List<ConfiguredPeer> entries) -> entries;
                    case NodeConfig.Peers.InFile inFile -> PeerEntries.read(inFile.file());
                };
        return !current.isEmpty()
                && current.stream().map(peer -> peer.address().host()).noneMatch(isKnown);
    }

    private static boolean hasAddress(String host) {
        try {
            return InetAddress.getAllByName(host).length > 0;
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
