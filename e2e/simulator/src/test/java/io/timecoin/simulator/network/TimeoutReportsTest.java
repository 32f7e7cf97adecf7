package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.consensus.ConsensusTimeout;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.simulator.check.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Consensus timers are never cancelled, so most of them are stale when they fire. Only those that end a wait count as
 * timeouts.
 */
class TimeoutReportsTest {
    private static final Duration SOME_BLOCKS = VirtualNetwork.BLOCK_INTERVAL.multipliedBy(5);

    private final List<ConsensusTimeout.Kind> reported = new ArrayList<>();
    private final VirtualNetwork network = new Simulation(1, List.of((_, effect) -> keep(effect))).network(4);

    private void keep(NodeEffect effect) {
        if (effect instanceof NodeReport.TimedOut(var timeout)) {
            reported.add(timeout.kind());
        }
    }

    @Test
    void onlyAWaitInVainIsReported() {
        network.startAll();
        network.run(SOME_BLOCKS);
        reported.clear();

        network.run(SOME_BLOCKS);
        assertThat(reported).isEmpty();

        network.partition(Set.of(network.nextLeader()));
        network.run(SOME_BLOCKS);
        assertThat(reported).contains(ConsensusTimeout.Kind.PROPOSE);
    }
}
