package io.timecoin.simulator.generator;

import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.check.Situation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Asks nodes for blocks before their slots, more greedily than an operator: also too few of them, for the wrong height,
 * and beyond the limit. While the chain is ahead of the clock, it then strikes with one of the run's faults.
 */
public final class EarlyRequests {
    /** One more than the nodes allow. */
    private static final int MOST_BLOCKS = 3;

    /** Enough for a block unless faults hold it up. The next request then finds a height in the middle of a round. */
    private static final Duration BLOCK_WITHIN = Duration.ofSeconds(2);

    private final Simulation simulation;
    private final VirtualNetwork network;
    private final Random random;
    private final FaultInjector faults;
    private final Owners owners;
    private final Set<Feature> features;

    public EarlyRequests(
            Simulation simulation,
            VirtualNetwork network,
            Random random,
            FaultInjector faults,
            Owners owners,
            Set<Feature> features) {
        this.simulation = simulation;
        this.network = network;
        this.random = random;
        this.faults = faults;
        this.owners = owners;
        this.features = features;
    }

    /** Asks for some blocks, and lets a fault strike this node or the whole chain if they came. */
    public void runAhead(VirtualNode victim, List<VirtualNode> fullNodes) {
        for (int left = 1 + random.nextInt(MOST_BLOCKS); left > 0; left--) {
            requestNext();
        }
        long ahead = network.height() - network.due();
        if (ahead > 1) {
            simulation.reached(Situation.TWO_EARLY_BLOCKS);
        }
        if (ahead > 0) {
            strike(victim, fullNodes);
        }
    }

    private void requestNext() {
        long next = network.height() + 1;
        long height = random.nextInt(8) == 0 ? next + random.nextInt(-1, 2) : next;
        Collection<VirtualNode> asked = random.nextInt(4) == 0 ? faults.some() : network.nodes();
        network.up().stream()
                .filter(asked::contains)
                .forEach(node -> node.deliver(new NodeEvent.SlotRequested(height)));
        network.runUntil(() -> network.reached(next), BLOCK_WITHIN);
    }

    private void strike(VirtualNode victim, List<VirtualNode> fullNodes) {
        List<Feature> possible =
                List.of(Feature.EARLY_BLOCKS, Feature.LOST_DISK, Feature.REPAIRS, Feature.REWIND).stream()
                        .filter(features::contains)
                        .toList();
        Feature fault = possible.get(random.nextInt(possible.size()));
        if (fault == Feature.LOST_DISK && owners.loseDisk()) {
            simulation.reached(Situation.LOST_DISK_AHEAD_OF_CLOCK);
        } else if (fault == Feature.REPAIRS && owners.repair(faults.aloneOrWithOthers(victim))) {
            simulation.reached(Situation.REPAIR_AHEAD_OF_CLOCK);
        } else if (fault == Feature.REWIND) {
            owners.backUp();
            owners.rewind(fullNodes);
            simulation.reached(Situation.REWIND_AHEAD_OF_CLOCK);
        } else {
            network.restart(victim);
            simulation.reached(Situation.RESTART_AHEAD_OF_CLOCK);
        }
    }
}
