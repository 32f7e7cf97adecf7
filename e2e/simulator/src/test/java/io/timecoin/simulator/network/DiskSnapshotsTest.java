package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.commit.CertifiedBlock;
import io.timecoin.node.consensus.ConsensusWire;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.status.NodeStatus.Payments;
import io.timecoin.node.wire.BlockMessage.BlockResponse;
import io.timecoin.node.wire.Message;
import io.timecoin.simulator.actor.Spender;
import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Voters whose disks are put back from snapshots (backups.md, Disk snapshots). */
class DiskSnapshotsTest {
    private static final Duration LONG_INTERVAL = Duration.ofMinutes(10);
    private static final String PROCEDURE = "time-node restore --rewind";

    private final Simulation simulation = new Simulation(2, List.of());

    @ParameterizedTest(name = "alone for {0} s, restarted meanwhile: {1}")
    @CsvSource({"0, false", "15, false", "15, true"})
    void aSnapshotThatIsOneBlockOldIsDetectedWheneverPeersAreFound(int alone, boolean restarted) {
        VirtualNetwork network = afterTheFirstLongBlock();
        VirtualNode node = network.node(0);
        VirtualDisk snapshot = node.disk().snapshot();
        network.run(LONG_INTERVAL);
        putBack(node, snapshot);

        startAlone(network, node, Duration.ofSeconds(alone), restarted);
        network.poll(Duration.ofMinutes(1), () -> node.status().readiness().abstention().isPresent(), "it notices");

        assertThat(node.height()).isEqualTo(network.height());
        assertThat(node.status().payments().reason()).isEqualTo(Payments.ABSTAINS);
        assertThat(node.status().payments().code()).isEqualTo(Payments.Code.STORE_INCOMPLETE);
        assertThat(node.status().readiness().reason()).contains("signs again after height").doesNotContain(PROCEDURE);
    }

    @Test
    void aSnapshotIsAlsoDetectedIfConsensusDeliversTheBlockBeforeSyncDoes() {
        VirtualNetwork network = afterTheFirstLongBlock();
        VirtualNode node = network.node(0);
        VirtualNode peer = network.node(1);
        VirtualDisk snapshot = node.disk().snapshot();
        network.run(LONG_INTERVAL);
        CertifiedBlock missed = peer.disk().load().blocks().block(peer.height()).orElseThrow();
        putBack(node, snapshot);
        network.partition(Set.of(node));
        network.start(node);
        network.run(Duration.ofSeconds(15));
        network.heal();
        network.await(Duration.ofMinutes(1), () -> !node.status().peers().isEmpty(), node + " connects");
        assertThat(node.height()).isLessThan(missed.height());
        network.partition(Set.of(node));

        for (VirtualNode voter : network.nodes().subList(1, 4)) {
            network.links()
                    .connection(node, voter)
                    .ifPresent(from -> {
                        tell(node, from, ConsensusWire.toWire(missed.certificate()));
                        tell(node, from, new BlockResponse(missed.block()));
                    });
        }
        network.run(Duration.ofSeconds(1));

        assertThat(node.height()).isEqualTo(missed.height());
        assertThat(node.status().payments().reason()).isEqualTo(Payments.ABSTAINS);
    }

    private static void tell(VirtualNode node, ConnectionId from, Message message) {
        node.deliver(new NodeEvent.Peers(new PeerEvent.MessageReceived(from, message)));
    }

    @ParameterizedTest(name = "restarted meanwhile: {0}")
    @ValueSource(booleans = {false, true})
    void aVoterThatMissedABlockAndSignedItsHeightAloneDoesNotAbstain(boolean restarted) {
        VirtualNetwork network = afterTheFirstLongBlock();
        VirtualNode node = network.node(0);
        node.crash();
        network.run(LONG_INTERVAL.plusMinutes(1));

        startAlone(network, node, Duration.ofSeconds(15), restarted);
        network.run(Duration.ofMinutes(1));

        assertThat(node.height()).isEqualTo(network.height()).isEqualTo(3);
        assertThat(node.status().payments().approves()).isTrue();
        assertThat(node.status().readiness().ready()).isTrue();
    }

    @Test
    void aChainThatHaltsOnSnapshotsOfAllDisksNamesTheRewindThatContinuesIt() {
        VirtualNetwork network = simulation.network(4);
        network.startAll();
        network.run(Duration.ofSeconds(10));
        List<VirtualDisk> snapshots = new ArrayList<>();
        for (VirtualNode node : network.nodes()) {
            network.run(Duration.ofSeconds(4));
            snapshots.add(node.disk().snapshot());
        }
        long highest = snapshots.getLast().height();
        for (VirtualNode node : network.nodes()) {
            putBack(node, snapshots.removeFirst());
        }

        network.startAll();
        network.run(Duration.ofMinutes(1));

        assertThat(network.height()).isEqualTo(highest);
        assertThat(network.node(0).status().readiness().reason()).contains(PROCEDURE);

        network.crashAll();
        VirtualDisk backup = network.highest().disk().snapshot();
        simulation.rewind(network.nodes(), backup);
        network.startAll();
        network.run(Duration.ofSeconds(30));

        assertThat(network.nodes())
                .allMatch(node -> node.height() > highest + 2)
                .allMatch(node -> node.status().readiness().ready() && node.status().payments().approves());
    }

    private VirtualNetwork afterTheFirstLongBlock() {
        VirtualNetwork network = simulation.network(4, LONG_INTERVAL, Spender.allocations());
        network.startAll();
        network.run(LONG_INTERVAL.plusMinutes(1));
        return network;
    }

    private void putBack(VirtualNode node, VirtualDisk snapshot) {
        node.crash();
        simulation.loseDisk(node);
        simulation.allowDoubleSigning(node);
        node.exemptFromLiveness();
        node.disk().putBack(snapshot);
    }

    private static void startAlone(VirtualNetwork network, VirtualNode node, Duration alone, boolean restarted) {
        network.partition(Set.of(node));
        network.start(node);
        network.run(alone);
        if (restarted) {
            node.crash();
            network.start(node);
        }
        network.heal();
    }
}
