package io.timecoin.timenet.local.supervisor;

import io.timecoin.api.NodeAccess;
import io.timecoin.api.RpcClient;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.cli.context.StateLock;
import io.timecoin.node.chain.Genesis;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.operator.platform.Masternodes;
import io.timecoin.operator.platform.NodeClient;
import io.timecoin.operator.platform.Registrar;
import io.timecoin.operator.rollout.network.RegistrationBlocker;
import io.timecoin.timenet.state.Assignment;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.NodeFolder;
import io.timecoin.wallet.OwnedKey;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Registers and deregisters local masternodes, paying with the network's funding key, and records what blocked the last
 * attempt.
 */
final class LocalRegistrar {
    private final NetworkFolder network;
    private final PortBlock ports;
    private final NodeClient client;
    private final InstantSource clock;
    private final Map<String, RegistrationBlocker> obstacles = new TreeMap<>();

    LocalRegistrar(NetworkFolder network, PortBlock ports, NodeClient client, InstantSource clock) {
        this.network = network;
        this.ports = ports;
        this.client = client;
        this.clock = clock;
    }

    /** A registration or deregistration attempt. */
    private interface Step {
        Optional<RegistrationBlocker> take(Registrar registrar, MasternodeKey key)
                throws InterruptedException;
    }

    /** Returns what blocks each masternode's registration or deregistration, by name. */
    Map<String, RegistrationBlocker> obstacles() {
        return Map.copyOf(obstacles);
    }

    /** Attempts a registration; called repeatedly until the chain lists the masternode. */
    void register(Masternodes.Desired masternode) {
        attempt(masternode.name(), (registrar, key) -> registrar.register(masternode, key));
    }

    /** Attempts a deregistration; called repeatedly until the chain no longer lists the masternode. */
    void deregister(String masternode) {
        attempt(masternode, (registrar, key) -> registrar.deregister(masternode, key));
    }

    private void attempt(String masternode, Step step) {
        try {
            Optional<RegistrationBlocker> obstacle = obstacle(network.node(masternode), step);
            obstacles.remove(masternode);
            obstacle.ifPresent(found -> obstacles.put(masternode, found));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Optional<RegistrationBlocker> obstacle(NodeFolder masternode, Step step)
            throws InterruptedException {
        Optional<OwnedKey> funding = key(network.fundingKey()).map(key -> OwnedKey.of(key.seed()));
        if (funding.isEmpty()) {
            return Optional.of(
                    new RegistrationBlocker(
                            true,
                            "a payment from a wallet, because this network has no funding key:"
                                    + " time-cli masternode --help; the key is "
                                    + masternode.key()));
        }
        Optional<NodeAccess> node = synced();
        if (node.isEmpty()) {
            return Optional.of(
                    new RegistrationBlocker(false, "a masternode that follows the chain"));
        }
        Optional<StateLock> coins = StateLock.tryAcquire(network.fundingLock());
        if (coins.isEmpty()) {
            return Optional.of(
                    new RegistrationBlocker(
                            false, "another command that is spending the network's coins"));
        }
        try (StateLock _ = coins.get();
                RpcClient rpc = new RpcClient(node.get())) {
            return step.take(registrar(rpc, funding.get()), key(masternode.key()).orElseThrow());
        }
    }

    private Registrar registrar(RpcClient rpc, OwnedKey funding) {
        return new Registrar(
                Genesis.parse(StateFiles.readText(network.genesis()).orElseThrow()),
                rpc,
                funding,
                new RegistrationFiles(network.registrations()),
                clock);
    }

    private static Optional<MasternodeKey> key(Path file) {
        return StateFiles.readText(file).map(MasternodeKey::parse);
    }

    /** Returns the first ready node; the faucet and load tests also use the first. */
    private Optional<NodeAccess> synced() {
        return network.nodes().stream()
                .filter(node -> node.running().isPresent())
                .filter(node -> client.poll(ports.rpcUri(slot(node)), "").ready())
                .map(node -> new NodeAccess(ports.rpcUri(slot(node)), secret(node)))
                .findFirst();
    }

    private static int slot(NodeFolder node) {
        return node.assignment().map(Assignment::slot).orElseThrow();
    }

    private static Optional<String> secret(NodeFolder node) {
        return StateFiles.readText(node.cookie()).map(String::strip);
    }
}
