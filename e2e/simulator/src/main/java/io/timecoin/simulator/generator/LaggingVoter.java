package io.timecoin.simulator.generator;

import io.timecoin.node.wire.ConsensusMessage;
import io.timecoin.node.wire.ExtensionMessage;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.check.Situation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;

/** Lets a voter of a healthy network miss blocks while its connections stay open. */
public record LaggingVoter(Simulation simulation, VirtualNetwork network) {
    private static final int MISSED_BLOCKS = 5;

    /** Enough for a sync on the slowest CPU, and less than the timeouts of the missed heights. */
    private static final Duration SYNCED_WITHIN = Duration.ofSeconds(2);

    /** Requires that the voter fetches all of them as soon as a peer has answered it. */
    public void requireSync(VirtualNode voter) {
        network.conditions()
                .drop((_, to, message) ->
                        to == voter && (message instanceof ConsensusMessage || message instanceof ExtensionMessage));
        long head = network.height() + MISSED_BLOCKS;
        Duration patience = network.blockInterval().multipliedBy(MISSED_BLOCKS + 1L).plusMinutes(2);
        network.poll(patience, () -> network.height() >= head, "blocks continue without " + voter);
        network.run(SYNCED_WITHIN);
        long stuck = voter.height();
        network.conditions().stopDropping();
        network.await(patience, () -> voter.height() > stuck, voter + " hears of a missed block");
        network.await(SYNCED_WITHIN, () -> voter.height() >= head, voter + " syncs the other missed blocks at once");
        simulation.reached(Situation.LAGGING_VOTER);
    }
}
