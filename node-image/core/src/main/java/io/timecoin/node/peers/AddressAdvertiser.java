package io.timecoin.node.peers;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.peers.api.ConfiguredPeer;
import io.timecoin.node.wire.WireLimits;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Selects the node addresses that this node advertises and shares with peers. It leaves out those that fail. */
final class AddressAdvertiser {
    /** Maximum number of addresses sent to a reference node: about 3 KB, which it reads in one piece. */
    private static final int MAX_FOR_REFERENCE_NODE = 100;

    /** Enough seed addresses to bootstrap even if some nodes are down. */
    private static final int MAX_SEEDS = 3;

    private final PeerContext context;
    private List<ConfiguredPeer> advertised = List.of();

    AddressAdvertiser(PeerContext context) {
        this.context = context;
    }

    /** Sets the external addresses to advertise in place of cluster-internal names. */
    void advertise(List<ConfiguredPeer> nodes) {
        advertised = nodes;
    }

    Optional<PeerAddress> own() {
        return advertised.stream()
                .filter(node -> node.id().equals(Optional.of(context.local().id())))
                .map(ConfiguredPeer::address)
                .findFirst()
                .or(context.local()::listenAddress);
    }

    /** Records an address that a masternode has announced in a signed notice. */
    void onAnnounced(Session from, NodeId member, String text) {
        PeerInfoFactory.parse(text)
                .filter(address -> AddressScope.isReachableFrom(address, from.remote))
                .ifPresent(address -> {
                    context.book().onAnnounced(address, member);
                    context.discovery().onAddressesLearned();
                });
    }

    /** Returns the addresses that the peer can probably reach, most reliable first. */
    List<PeerAddress> sharedWith(Session peer) {
        int limit = peer.hello.isEmpty() ? MAX_FOR_REFERENCE_NODE : WireLimits.PEERS;
        return withAdvertised(
                        Stream.concat(
                                context.targets().workingConfigured(_ -> true).stream(),
                                ofConnected(_ -> true).stream()))
                .filter(address -> AddressScope.isReachableFrom(address, peer.remote))
                .limit(limit)
                .toList();
    }

    /** Returns seed addresses for new nodes: advertised ones, this node, then others that serve its genesis. */
    List<PeerAddress> seedAddresses() {
        Stream<PeerAddress> ofChain =
                Stream.of(
                                context.local().listenAddress().stream().toList(),
                                context.dialer().configuredOfChain(),
                                ofConnected(peer -> peer.hello.isPresent()))
                        .flatMap(List::stream);
        List<PeerAddress> known = withAdvertised(ofChain).toList();
        return AddressScope.widest(known).stream().limit(MAX_SEEDS).toList();
    }

    private Stream<PeerAddress> withAdvertised(Stream<PeerAddress> known) {
        return Stream.concat(
                        advertised.stream()
                                .filter(node -> node.id().filter(context.targets()::isDown).isEmpty())
                                .map(ConfiguredPeer::address),
                        known.filter(address -> advertised.isEmpty() || !address.host().endsWith(".svc")))
                .distinct();
    }

    /** Returns the addresses of these connected peers: first the dialled ones, then the announced ones. */
    private List<PeerAddress> ofConnected(Predicate<Session> which) {
        List<Session> peers = context.sessions().ready().stream().filter(which).toList();
        return Stream.concat(
                        peers.stream().filter(Session::isOutbound).map(peer -> peer.remote),
                        peers.stream().flatMap(peer -> peer.announcedAddress().stream()))
                .toList();
    }
}
