package io.timecoin.simulator.generator;

import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.crypto.Hash;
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
 * its slot. The height that the clock gives is then below the old head. So is the signing record, because the voter has
 * synced those blocks, and approved a payment before its next vote.
 */
public record UnreadableHead(
        Simulation simulation, VirtualNetwork network, FreshPayments fresh, VoterProgress progress) {
    /** More than the two slots and 18 blocks that a repair adds to the number of the slot. */
    private static final int EXTRA_BLOCKS = 26;

    private static final Duration BLOCK_WITHIN = Duration.ofMinutes(1);

    /** Voters that have just slept ask to settle only after their next heartbeats. */
    private static final Duration SETTLED_WITHIN = Duration.ofMinutes(3);

    /** Time to sync, and to approve a payment if nothing keeps the voter from that. */
    private static final Duration STEP = Duration.ofSeconds(3);

    /** Restores the voter to below a closing block, and offers it a payment before its peers are heard. */
    public void repair(VirtualNode voter) {
        voter.crash();

        for (int block = 0; block < EXTRA_BLOCKS; block++) {
            long next = network.height() + 1;
            progress.honestVoters()
                    .filter(VirtualNode::isUp)
                    .forEach(node -> node.deliver(new NodeEvent.SlotRequested(next)));
            network.awaitHeight(BLOCK_WITHIN, next, "a requested block");
        }
        VirtualDisk older = network.highest().disk().snapshot();
        long set = older.membership().number();
        fresh.freeze();
        network.runUntil(() -> network.highest().disk().membership().number() > set, SETTLED_WITHIN);
        network.start(voter);
        network.poll(
                BLOCK_WITHIN,
                () -> voter.core().finality().obstacles().isEmpty() && voter.height() == network.height(),
                voter + " has synced");
        Hash txid = fresh.submitTo(network.up()).txid();
        network.runUntil(() -> simulation.history().of(voter).hasApproved(txid), STEP);
        voter.crash();
        voter.disk().damageHead();
        simulation.restore(voter, older);
        network.conditions().drop((_, to, message) -> to == voter && !(message instanceof ConnectionMessage));
        network.start(voter);
        network.run(STEP);
        fresh.submitTo(List.of(voter));
        network.run(STEP);
        network.conditions().stopDropping();
        simulation.reached(Situation.UNREADABLE_HEAD);
    }
}
