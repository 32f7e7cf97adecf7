package io.timecoin.simulator.scenario;

import io.timecoin.node.sync.SyncSettings;
import io.timecoin.simulator.actor.Spender;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.network.VirtualDisk;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.List;

/** Defines scenarios in which all voters are rewound to a backup, and nodes with the dropped branch return. */
final class RewindScenarios {
    private static final Duration OBSERVATION_TIME = Duration.ofSeconds(40);

    private final Simulation simulation;
    private final VirtualNetwork network;
    private final List<VirtualNode> voters;
    private final VirtualNode returning;

    private RewindScenarios(Simulation simulation) {
        this.simulation = simulation;
        network = simulation.network(4, Spender.allocations());
        voters = List.copyOf(network.nodes());
        returning = network.add("returning");
    }

    /** The mirror node is up from the start, when the voters could still sync its blocks. */
    static void mirrorReturns(Simulation simulation) {
        RewindScenarios rewind = new RewindScenarios(simulation);
        rewind.returning.config().configure(SyncSettings.DEFAULT.withMirror(true));
        rewind.rewindAll();
        rewind.network.startAll();
        rewind.requireThatOnlyItIsUnready();
    }

    /** A full node returns while the voters decide the dropped heights again, or after they have passed them. */
    static void fullNodeReturns(Simulation simulation) {
        RewindScenarios rewind = new RewindScenarios(simulation);
        long dropped = rewind.rewindAll();
        long height = dropped + simulation.random().nextInt(-6, 6);
        rewind.voters.forEach(rewind.network::start);
        rewind.network.await(
                OBSERVATION_TIME,
                () -> rewind.voters.stream().allMatch(voter -> voter.height() >= height),
                "the rewound chain continues");
        rewind.network.start(rewind.returning);
        rewind.requireThatOnlyItIsUnready();
    }

    /** Returns the height of the dropped branch, whose blocks hold payments that the new one lacks. */
    private long rewindAll() {
        network.startAll();
        network.run(Duration.ofSeconds(9));
        VirtualDisk backup = voters.getFirst().disk().blank();
        backup.restore(voters.getFirst().disk());
        Spender spender = new Spender(network, simulation.random(), false);
        spender.start();
        network.run(Duration.ofSeconds(5));
        spender.stop();
        network.run(OBSERVATION_TIME.multipliedBy(2));
        network.crashAll();
        simulation.exclude(returning);
        voters.forEach(simulation::loseDisk);
        simulation.rewind(voters, backup);
        return returning.height();
    }

    private void requireThatOnlyItIsUnready() {
        network.run(OBSERVATION_TIME);
        for (VirtualNode voter : voters) {
            simulation.require(
                    voter.status().readiness().ready() && voter.height() >= network.due() - 1,
                    voter + " " + voter.status().readiness().reason() + " at height " + voter.height());
        }
        simulation.require(
                returning.status().readiness().conflicts() && !returning.status().synced(),
                returning + " " + returning.status().readiness().reason());
    }
}
