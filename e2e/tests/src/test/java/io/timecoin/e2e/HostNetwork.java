package io.timecoin.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.platform.GenesisFile;
import io.timecoin.operator.platform.KeyedMasternode;
import io.timecoin.operator.platform.MasternodeKey;
import io.timecoin.operator.platform.Masternodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Four hosts on a private network, with masternodes installed from a package. */
final class HostNetwork implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final String SPEC =
            """
            apiVersion: time-coin.io/v1alpha1
            kind: TimeNetwork
            metadata: {name: hosts}
            spec:
              image: time-node:hosts
              chain: {network: Testnet, blockInterval: 5s}
              masternodes:
                - {name: gold, tier: Gold}
                - {name: silver, tier: Silver}
                - {name: bronze, tier: Bronze}
                - {name: free, tier: Free}
            """;

    private final Lan lan = new Lan();
    private final List<Host> hosts = new ArrayList<>();

    /**
     * Installs a package on four new hosts and starts their nodes.
     *
     * @param given a directory that all hosts can read
     * @param packaged the path of the package in that directory, as the hosts see it
     */
    void start(Path given, String packaged) throws IOException {
        TimeNetwork document = TimeNetworkCodec.parse(SPEC);
        List<KeyedMasternode> masternodes = new ArrayList<>();
        for (Masternodes.Desired wanted : Masternodes.of(document.getSpec())) {
            MasternodeKey key = MasternodeKey.generate();
            masternodes.add(new KeyedMasternode(wanted, key.publicKey()));
            Files.writeString(given.resolve(wanted.name() + ".pem"), key.pem());
        }

        for (KeyedMasternode masternode : masternodes) {

            hosts.add(new Host(masternode.name(), lan.plug().namespace().name(), given));
        }
        everywhere(host -> host.install(packaged));
        Files.writeString(
                given.resolve("genesis.json"), GenesisFile.render(document, masternodes, Clock.systemUTC().instant()));
        everywhere(this::begin);
    }

    /** Sets up the node as the manual describes. */
    private void begin(Host host) {
        String key = Host.GIVEN + host.name() + ".pem";
        host.run("install", "--owner=time", "--mode=600", key, "/etc/time/key.pem");
        List<String> init =
                new ArrayList<>(
                        List.of("time-node", "init", "--genesis", Host.GIVEN + "genesis.json", "--name", host.name()));
        for (int number = 0; number < hosts.size(); number++) {
            String address = lan.ports().get(number).address() + ":24100";
            init.addAll(List.of(hosts.get(number) == host ? "--advertise" : "--peer", address));
        }
        host.run(init.toArray(String[]::new));
        host.run("systemctl", "enable", "--now", "time-node");
    }

    /** Runs the task on all hosts concurrently. */
    private void everywhere(Consumer<Host> work) {
        Command.atOnce(hosts.stream().<Runnable>map(host -> () -> work.accept(host)).toList());
    }

    List<Host> hosts() {
        return List.copyOf(hosts);
    }

    /** Waits until the chain has caught up with its slots, which began before the hosts were ready. */
    void awaitSchedule() {
        Eventually.await(
                "four masternodes that make blocks in time",
                () -> hosts.stream().allMatch(host -> host.isReady() && host.isInTime(INTERVAL)));
    }

    /** Waits until a host's restarted node has caught up, and asserts that it kept its key and chain. */
    void awaitBack(Host host, NodeStatus before) {
        Eventually.await(
                host.name() + " is back",
                () ->
                        host.isReady()
                                && host.status()
                                        .filter(status -> !status.startedAt().equals(before.startedAt()))
                                        .isPresent());
        NodeStatus after = host.status().orElseThrow();
        assertThat(after.nodeId()).isEqualTo(before.nodeId());
        assertThat(after.chain().genesisHash()).isEqualTo(before.chain().genesisHash());
        assertThat(after.chain().height()).isGreaterThanOrEqualTo(before.chain().height());
    }

    /** Waits for the next block on every host. */
    void awaitBlock() {
        long next = hosts.getFirst().height() + 1;
        Eventually.await(
                "height " + next + " everywhere", () -> hosts.stream().allMatch(host -> host.height() >= next));
    }

    long missedSlots() {
        return hosts.getFirst().status().orElseThrow().chain().missedSlots();
    }

    @Override
    public void close() {
        everywhere(Host::close);
        lan.close();
    }
}
