package io.timecoin.simulator.generator;

import io.timecoin.node.chain.ChainState;
import io.timecoin.node.chain.Schedule;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.wire.ConnectionMessage;
import io.timecoin.simulator.actor.FreshPayments;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.check.Situation;
import io.timecoin.simulator.network.VirtualDisk;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.List;

/**
 * Repairs a voter whose head is unreadable, on a healthy chain that extra blocks have taken far beyond the number of
 * its slot. The height that the clock gives is then below the old head.
 */
public record UnreadableHead(
        Simulation simulation, VirtualNetwork network, FreshPayments fresh, VoterProgress progress) {
    /** More than the two slots and 18 blocks that a repair adds to the number of the slot. */
    private static final int EXTRA_BLOCKS = 26;

    private static final Duration BLOCK_WITHIN = Duration.ofMinutes(1);

    /** Time to sync, and to approve a payment if nothing keeps the voter from that. */
    private static final Duration STEP = Duration.ofSeconds(3);

    /** Restores the voter to just below its old head, and offers it a payment before its peers are heard. */
    public void repair(VirtualNode voter) {
        while (extraBlocks() < EXTRA_BLOCKS) {
            long next = network.height() + 1;
            progress.honestVoters().forEach(node -> node.deliver(new NodeEvent.SlotRequested(next)));
            network.awaitHeight(BLOCK_WITHIN, next, "a requested block");
        }
        VirtualDisk older = voter.disk().snapshot();
        progress.payOnce();
        network.run(Schedule.EXTRA_BLOCK_GAP.multipliedBy(3));
        voter.crash();
        voter.disk().damageHead();
        simulation.restore(voter, older);
        network.conditions().drop((_, to, message) -> to == voter && !(message instanceof ConnectionMessage));
        network.start(voter);
        network.run(STEP);
        if (fresh.hasSpareCoins()) {
            fresh.submitTo(List.of(voter));
        }
        network.run(STEP);
        network.conditions().stopDropping();
        simulation.reached(Situation.UNREADABLE_HEAD);
    }

    private long extraBlocks() {
        ChainState head = network.highest().disk().head();
        return head.height() - network.genesis().schedule().slotNumber(head.time());
    }
}
