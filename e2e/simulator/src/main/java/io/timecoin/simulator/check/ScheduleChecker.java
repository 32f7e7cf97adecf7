package io.timecoin.simulator.check;

import static io.timecoin.simulator.network.Violation.require;

import io.timecoin.node.certificate.commit.RecoveryId;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.core.consensus.Abstention;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.core.event.Write;
import io.timecoin.node.wire.ConsensusMessage.BlockVote;
import io.timecoin.simulator.history.NetworkHistory;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks how far the chain runs ahead of the clocks (early-blocks.md). No honest voter votes before a slot unless an
 * owner has asked for that height, at most two intervals of a minute or more before it. And the bound that the repair
 * of a lost store relies on holds for every decided block.
 */
final class ScheduleChecker implements Checker {
    private static final int SLOTS_AHEAD = 2;
    private static final int SHORTEST_INTERVAL_SECONDS = 60;

    private final Genesis genesis;
    private final NetworkHistory history;
    private final Duration lead;
    private final Set<Long> requested = new HashSet<>();

    /** The height that each process has last opened at its owner's request. */
    private final Map<VirtualNode, Long> openedEarly = new HashMap<>();

    /** The latest time that any node's clock has shown. */
    private Instant latest = Instant.MIN;

    ScheduleChecker(Genesis genesis, NetworkHistory history) {
        this.genesis = genesis;
        this.history = history;
        int interval = genesis.blockIntervalSeconds();
        this.lead = Duration.ofSeconds(interval < SHORTEST_INTERVAL_SECONDS ? 0 : (long) SLOTS_AHEAD * interval);
    }

    /** Returns the latest time that any node's clock may have shown. */
    Instant latest() {
        return latest;
    }

    /** Whether the slot of this height may have begun by some node's clock. */
    boolean hasBegun(long height) {
        return !genesis.slotTime(height).isAfter(latest);
    }

    /** Whether other voters may have drawn the node into an early height, which it cannot tell from a slow clock. */
    boolean mayFollowEarlyVoters(VirtualNode node, long height) {
        return requested.contains(height) && openedEarly.getOrDefault(node, 0L) != height;
    }

    @Override
    public void started(VirtualNode node) {
        openedEarly.remove(node);
    }

    @Override
    public void stepped(VirtualNode node, NodeEvent event, List<NodeEffect> effects, Duration uptime) {
        Instant clock = node.clockOfProcess();
        latest = clock.isAfter(latest) ? clock : latest;
        if (event instanceof NodeEvent.SlotRequested(long height)
                && !genesis.slotTime(height).isAfter(clock.plus(lead))) {
            requested.add(height);
        }
    }

    @Override
    public void made(VirtualNode node, NodeEffect effect) {
        if (!history.isChecked(node)) {
            return;
        }
        if (effect instanceof NodeReport.SlotOpenedEarly(long height, _)) {
            openedEarly.put(node, height);
        } else if (effect instanceof NodeAction.Send(_, BlockVote vote)) {
            Instant slot = genesis.slotTime(vote.height());
            require(
                    hasBegun(vote.height())
                            || requested.contains(vote.height())
                            || history.of(node).highestVoted() < vote.height(),
                    "%s votes on block %d before its slot at %s, and no owner may have asked for that",
                    node,
                    vote.height(),
                    slot);
        } else if (effect instanceof Write.Commit commit && commit.block().certificate().round() != RecoveryId.ROUND) {
            long height = commit.block().height();
            require(
                    height <= Abstention.heightDue(genesis, latest),
                    "%s commits block %d, above the height that the repair of a lost store would assume",
                    node,
                    height);
        }
    }
}
