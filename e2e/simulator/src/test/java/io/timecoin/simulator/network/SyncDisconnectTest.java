package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.masternode.AdmissionRule;
import io.timecoin.node.peers.api.CloseReason;
import io.timecoin.node.peers.api.PeerReport.PeerLost;
import io.timecoin.node.wire.ExtensionMessage.CertifiedBlocks;
import io.timecoin.node.wire.ExtensionMessage.ChainStatus;
import io.timecoin.simulator.actor.HostilePeer;
import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What becomes of a connection that block sync closes. */
class SyncDisconnectTest {
    private final List<PeerLost> lost = new ArrayList<>();
    private final VirtualNetwork network =
            new Simulation(1, List.of(this::keepLosses)).network(4, AdmissionRule.FREE, List.of());
    private final VirtualNode victim = network.node(0);

    private void keepLosses(VirtualNode node, NodeEffect effect) {
        if (node == victim && effect instanceof NodeReport.Peers(PeerLost loss)) {
            lost.add(loss);
        }
    }

    @Test
    void thePeerIsForgottenAtOnceWithAReasonAndMayConnectAgain() {
        network.startAll();
        network.run(Duration.ofSeconds(4));
        HostilePeer peer = new HostilePeer(network, network.node(1), victim);

        peer.say(new ChainStatus(500, Hash.ZERO, Optional.empty(), Optional.empty()));
        peer.say(new CertifiedBlocks(List.of()));
        network.run(Duration.ofMillis(20));

        assertThat(victim.status().peers()).hasSize(2);
        assertThat(lost)
                .singleElement()
                .satisfies(loss -> {
                    assertThat(loss.reason()).isEqualTo(CloseReason.BAD_BLOCKS);
                    assertThat(loss.detail()).contains("sent none of the blocks");
                });
        network.await(Duration.ofSeconds(10), () -> victim.status().peers().size() == 3, "the peer is connected again");
    }
}
