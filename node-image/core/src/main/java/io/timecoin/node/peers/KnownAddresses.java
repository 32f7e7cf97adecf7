package io.timecoin.node.peers;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.NodeId;
import io.timecoin.node.wire.NodeHello;
import io.timecoin.node.wire.WireLimits;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Selects the node addresses that this node advertises and shares with peers. */
final class KnownAddresses {
    /** Maximum number of addresses sent to a reference node: about 3 KB, which it reads in one piece. */
    private static final int FOR_REFERENCE = 100;

    /** Enough seed addresses to bootstrap even if some nodes are down. */
    private static final int ENTRANCES = 3;

    private final PeerContext context;
    private List<ConfiguredPeer> advertised = List.of();

    KnownAddresses(PeerContext context) {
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
        PeerNames.parse(text)
                .filter(address -> Reach.isOfUse(address, from.remote))
                .ifPresent(address -> {
                    context.book().onAnnounced(address, member);
                    context.search().learned();
                });
    }

    /** Returns the addresses that the peer can probably reach, most reliable first. */
    List<PeerAddress> sharedWith(Session peer) {
        int limit = peer.hello.isEmpty() ? FOR_REFERENCE : WireLimits.PEERS;
        return outward(all(limit))
                .filter(address -> Reach.isOfUse(address, peer.remote))
                .limit(limit)
                .toList();
    }

    /** Returns seed addresses for new nodes: advertised ones, this node, then others that serve its genesis. */
    List<PeerAddress> entrances() {
        Stream<PeerAddress> ofChain =
                Stream.of(
                                context.local().listenAddress().stream().toList(),
                                context.dialling().configuredOfChain(),
                                announced(),
                                context.book().reached(WireLimits.PEERS).stream()
                                        .filter(context.book()::servesChain)
                                        .toList())
                        .flatMap(List::stream);
        List<PeerAddress> known = outward(ofChain).toList();
        return Reach.furthest(known).stream().limit(ENTRANCES).toList();
    }

    private Stream<PeerAddress> outward(Stream<PeerAddress> known) {
        return Stream.concat(
                        advertised.stream().map(ConfiguredPeer::address),
                        known.filter(address ->
                                advertised.isEmpty() || !address.host().endsWith(".svc")))
                .distinct();
    }

    /** Returns the configured addresses, the peers' listen addresses, then previously reached addresses. */
    private Stream<PeerAddress> all(int limit) {
        return Stream.of(
                        context.dialling().configuredAddresses(),
                        announced(),
                        context.book().reached(limit))
                .flatMap(List::stream)
                .distinct();
    }

    /** Returns the listen addresses that connected peers have announced. */
    private List<PeerAddress> announced() {
        return context.sessions().ready().stream()
                .flatMap(session -> session.hello.stream())
                .map(NodeHello::listenAddress)
                .flatMap(text -> PeerNames.parse(text).stream())
                .toList();
    }
}
