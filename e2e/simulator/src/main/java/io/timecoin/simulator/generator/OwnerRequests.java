package io.timecoin.simulator.generator;

import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.check.Situation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Asks nodes for extra blocks, more greedily than an operator: also nodes without a seat, for the wrong height, and
 * right before a slot. With extra blocks at the head, it then strikes with one of the run's faults.
 */
public record OwnerRequests(
        Simulation simulation,
        VirtualNetwork network,
        Random random,
        FaultInjector faults,
        Owners owners,
        Set<Feature> features) {
    private static final int MOST_BLOCKS = 4;

    /** Enough for a block unless faults hold it up. The next request then finds a height in the middle of a round. */
    private static final Duration BLOCK_WITHIN = Duration.ofSeconds(6);

    private static final int RACE_MILLIS = 300;

    /** Asks for some blocks, and lets a fault strike this node or the whole chain if they came. */
    public void request(VirtualNode victim, List<VirtualNode> fullNodes) {
        for (int left = 1 + random.nextInt(MOST_BLOCKS); left > 0; left--) {
            requestNext();
        }
        if (network.genesis().schedule().isExtra(network.highest().disk().head().time())) {
            simulation.reached(Situation.EXTRA_BLOCK);
            strike(victim, fullNodes);
        }
    }

    private void requestNext() {
        if (random.nextInt(8) == 0) {
            network.runUntilBeforeSlot(Duration.ofMillis(random.nextInt(RACE_MILLIS)));
            simulation.reached(Situation.REQUEST_AT_SLOT);
        }
        long next = network.height() + 1;
        long height = random.nextInt(8) == 0 ? next + random.nextInt(-1, 2) : next;
        network.node(random.nextInt(network.nodes().size())).deliver(new NodeEvent.SlotRequested(height));
        network.runUntil(() -> network.reached(next), BLOCK_WITHIN);
    }

    private void strike(VirtualNode victim, List<VirtualNode> fullNodes) {
        List<Feature> possible =
                Stream.of(Feature.EXTRA_BLOCKS, Feature.LOST_DISK, Feature.REPAIRS, Feature.REWIND)
                        .filter(features::contains)
                        .toList();
        Feature fault = possible.get(random.nextInt(possible.size()));
        if (fault == Feature.LOST_DISK && owners.loseDisk()) {
            simulation.reached(Situation.LOST_DISK_AFTER_EXTRA_BLOCK);
        } else if (fault == Feature.REPAIRS && owners.repair(faults.aloneOrWithOthers(victim))) {
            simulation.reached(Situation.REPAIR_AFTER_EXTRA_BLOCK);
        } else if (fault == Feature.REWIND) {
            owners.backUp();
            owners.rewind(fullNodes);
            simulation.reached(Situation.REWIND_AFTER_EXTRA_BLOCK);
        } else {
            network.restart(victim);
            simulation.reached(Situation.RESTART_AFTER_EXTRA_BLOCK);
        }
    }
}
