package io.timecoin.simulator.network;

import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual allows a repair while any other node has the chain, and that may be one without a vote. */
class RepairedVotersTest {
    private static final Duration SOON = Duration.ofSeconds(30);

    private final Simulation simulation = new Simulation(1, List.of());
    private final VirtualNetwork network = simulation.network(4);
    private final List<VirtualNode> voters = network.nodes();
    private final VirtualNode full = network.add(network.keys().signer("full"));

    @ParameterizedTest(name = "{0} blocks below their old head")
    @ValueSource(ints = {1, 2, 3})
    void votersThatWereAllRestoredFetchTheirBlocksFromAFullNode(int lost) {
        network.startAll();
        network.await(SOON, () -> network.reached(3), "three blocks");
        VirtualDisk backup = full.disk().snapshot();
        network.await(SOON, () -> network.reached(3 + lost), "further blocks");
        network.crashAll();
        voters.forEach(voter -> simulation.restore(voter, backup));
        network.startAll();
        full.crash();
        network.run(Duration.ofSeconds(5));

        network.start(full);

        network.await(SOON, () -> network.reached(5 + lost), "the chain continues");
    }
}
