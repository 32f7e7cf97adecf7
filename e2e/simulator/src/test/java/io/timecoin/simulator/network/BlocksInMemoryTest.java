package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.status.NodeStatus;
import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The status lists more recent blocks than would fit in a node's heap if they were full. */
class BlocksInMemoryTest {
    @Test
    void aNodeNamesItsRecentBlocksAndHoldsOnlyTwoOfThem() {
        VirtualNetwork network = new Simulation(1, List.of()).network(4);
        network.startAll();
        network.run(Duration.ofMinutes(1));
        assertThat(network.reached(network.due() - 1)).isTrue();
        VirtualNode node = network.node(0);

        node.disk().pruneBelow(node.height());

        assertThat(node.block(node.height() - 1)).isPresent();
        assertThat(node.block(node.height() - 2)).isEmpty();
        assertThat(node.status().chain().recent()).hasSize(NodeStatus.Chain.RECENT);
    }
}
