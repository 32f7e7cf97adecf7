package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.simulator.actor.OpenChain;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.forgery.Flood;
import io.timecoin.simulator.forgery.Flooder;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No flood, from a voter or from anybody else, fills a node's heap, takes its CPU or delays a block. */
@Tag("slow")
class FloodsTest {
    private static final Duration FLOODING = Duration.ofSeconds(10);

    private final Simulation simulation = new Simulation(1, List.of());
    private final OpenChain chain = OpenChain.running(simulation, 4);
    private final VirtualNetwork network = chain.network();
    private final List<VirtualNode> honest = network.nodes().subList(1, 4);

    @ParameterizedTest
    @EnumSource
    void aVoterFloods(Flood flood) {
        withstands(network.node(0), flood);
    }

    @ParameterizedTest
    @EnumSource(
            names = {"NEXT_SET_APPROVALS", "COSTLY_ORPHANS", "COSTLY_FORGERIES", "DISTANT_HEIGHTS", "UNSIGNED_BLOCKS"})
    void anUnknownPeerFloods(Flood flood) {
        VirtualNode unknown = chain.add("unknown");
        network.start(unknown);
        chain.runBlocks(2);

        withstands(unknown, flood);
    }

    private void withstands(VirtualNode sender, Flood flood) {
        network.conditions().useCodec();
        honest.forEach(voter -> voter.cpu().runAt(1));
        Flooder flooder = Flooder.corrupt(simulation, network, sender, new Random(1));
        long before = network.height();

        // Two victims, so that the quorum needs one of them.
        flooder.flood(flood, honest.subList(0, 2), FLOODING);

        assertThat(network.height() - before).isGreaterThanOrEqualTo(FLOODING.dividedBy(network.blockInterval()) - 1);
        chain.requireLiveness("after the flood");
    }
}
