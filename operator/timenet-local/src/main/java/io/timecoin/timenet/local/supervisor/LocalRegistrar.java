package io.timecoin.timenet.local.supervisor;

import io.timecoin.api.NodeAccess;
import io.timecoin.cli.context.PortBlock;
import io.timecoin.cli.context.StateFiles;
import io.timecoin.cli.context.StateLock;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.node.chain.Genesis;
import io.timecoin.operator.platform.CollateralTracker;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.operator.platform.NodeClient;
import io.timecoin.operator.platform.RegistrationRequest;
import io.timecoin.operator.rollout.network.RegistrationBlocker;
import io.timecoin.timenet.state.NetworkFolder;
import io.timecoin.timenet.state.NodeFolder;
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

    /** Returns what blocks each masternode's registration or deregistration, by name. */
    Map<String, RegistrationBlocker> obstacles() {
        return Map.copyOf(obstacles);
    }

    /** Returns the tracker of {@code status.collateral}. */
    CollateralTracker collateral(TimeNetworkSpec spec) {
        return new CollateralTracker(spec, new RegistrationFiles(network.registrations())::all, this::synced);
    }

    /** Makes one attempt; called repeatedly until the chain reflects the request. */
    void attempt(RegistrationRequest request) {
        try {
            Optional<RegistrationBlocker> obstacle = send(request);
            obstacles.remove(request.masternode());
            obstacle.ifPresent(found -> obstacles.put(request.masternode(), found));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Optional<RegistrationBlocker> send(RegistrationRequest request) throws InterruptedException {
        NodeFolder masternode = network.node(request.masternode());
        Optional<MasternodeKey> funding = key(network.fundingKey());
        if (funding.isEmpty()) {
            return Optional.of(
                    new RegistrationBlocker(
                            true,
                            "a wallet to pay "
                                    + request.cost()
                                    + ", because this network has no funding key:"
                                    + " time-cli masternode --help; the key is "
                                    + masternode.key()));
        }
        Optional<NodeAccess> node = synced();
        if (node.isEmpty()) {
            return Optional.of(new RegistrationBlocker(false, "a masternode that follows the chain"));
        }
        Optional<StateLock> coins = StateLock.tryAcquire(network.fundingLock());
        if (coins.isEmpty()) {
            return Optional.of(new RegistrationBlocker(false, "another command that is spending the network's coins"));
        }
        try (StateLock _ = coins.get()) {
            return request.attempt(
                    key(masternode.key()).orElseThrow(),
                    funding.get(),
                    Genesis.parse(StateFiles.readText(network.genesis()).orElseThrow()),
                    node.get(),
                    new RegistrationFiles(network.registrations()),
                    clock);
        }
    }

    private static Optional<MasternodeKey> key(Path file) {
        return StateFiles.readText(file).map(MasternodeKey::parse);
    }

    /** Returns the first ready node; the faucet and load tests also use the first. */
    private Optional<NodeAccess> synced() {
        return network.nodes().stream()
                .filter(node -> node.running().isPresent())
                .map(node -> node.access(ports))
                .filter(node -> client.health(node.uri(), "").isReady())
                .findFirst();
    }
}
