package io.timecoin.node.app.runtime;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.app.config.NodeConfig;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.core.GenesisDiscovery;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.loop.EventLoop;
import io.timecoin.node.loop.TickLimits;
import io.timecoin.node.net.NetworkSettings;
import io.timecoin.node.peers.api.ConfiguredPeer;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.node.wire.Capability;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Finds out whether any node of a chain still runs at some addresses, which rules out a rewind. */
public final class ChainProbe {
    /** Several dials and a handshake over a slow path. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private ChainProbe() {}

    /** Whether one of the peers completes a handshake for this chain, and has its genesis. */
    public static boolean answers(Genesis genesis, List<PeerAddress> peers) throws InterruptedException {
        if (peers.isEmpty()) {
            return false;
        }
        Ed25519 signatures = new Ed25519();
        byte[] seed = new byte[Ed25519.SEED_LENGTH];
        new SecureRandom().nextBytes(seed);
        SystemClock clock = new SystemClock();
        LocalNode local =
                new LocalNode(
                        signatures.signer(Bytes.wrap(seed)),
                        "probe",
                        System.getenv().getOrDefault("TIME_VERSION", "unknown"),
                        NodeConfig.nameOf(genesis.type()),
                        genesis.hash(),
                        clock.now().toEpochMilli(),
                        List.of(Capability.COMPACT, Capability.REFUSALS),
                        Optional.empty());
        PeerSettings settings = PeerSettings.defaults();
        GenesisDiscovery search = new GenesisDiscovery(settings, local, signatures);
        try (CloseStack open = new CloseStack()) {
            PeerGateway gateway =
                    new PeerGateway(
                            NetworkSettings.defaults(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                            settings.encryption());
            open.onClose(gateway.network()::shutdown);
            gateway.configurePeers(
                    peers.stream().map(peer -> new ConfiguredPeer(Optional.empty(), peer, peer.toString())).toList(),
                    Optional.empty(),
                    new FileWatcher(open));
            EventLoop loop =
                    new EventLoop(search, _ -> {}, gateway::perform, gateway.inbox(), clock, TickLimits.DEFAULT);
            CompletableFuture.delayedExecutor(PATIENCE.toMillis(), TimeUnit.MILLISECONDS).execute(loop::stop);
            loop.run();
        }
        return search.found().isPresent();
    }
}
