package io.timecoin.operator.rollout.gates;

import io.timecoin.crds.v1alpha1.spec.BlockGateSpec;
import io.timecoin.crds.v1alpha1.spec.ChainSpec;
import io.timecoin.crds.v1alpha1.spec.TimeNetworkSpec;
import io.timecoin.crds.v1alpha1.status.GateBaseline;
import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.network.Instance;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.network.Standing;
import io.timecoin.operator.rollout.text.Words;
import java.time.Duration;
import java.time.Instant;

/**
 * Checks that since the baseline the chain advanced by {@code minAdvance} blocks, missed no slot, and another
 * masternode saw each checked one sign. If blocks are too rare to wait for in each wave, a heartbeat seen by a quorum
 * replaces them until the final gate. On a shared chain the signatures are checked first, and slots that other owners
 * miss only delay the wave.
 */
final class BlocksGate implements Gate {
    /** With {@code when: Auto}, networks with a longer block interval wait for blocks only in the final gate. */
    private static final Duration LONGEST_INTERVAL_OF_EVERY_WAVE = Duration.ofMinutes(1);

    /** Messages do not mention a shorter wait for the next block. */
    private static final Duration NOTABLE_WAIT = Duration.ofSeconds(10);

    /** The longest backlog of slots that the gate waits for; a longer one could outlast the deadline. */
    private static final int LONG_BACKLOG = 1_000;

    @Override
    public Verdict judge(Trial trial) {
        if (trial.network().head().isEmpty()) {
            return Verdict.unknown("no masternode answers");
        }
        Verdict voters =
                asksForBlocks(trial.spec(), trial.atTheEnd())
                        ? judgeBlocks(trial)
                        : judgeHeartbeats(trial);
        return voters instanceof Verdict.Pass
                ? trial.each(one -> judgeStandby(trial, one))
                : voters;
    }

    /** Standbys sign no blocks. Only voters get their heartbeats; without a live voter the ready gate suffices. */
    private static Verdict judgeStandby(Trial trial, Masternode masternode) {
        Network network = trial.network();
        Instant start = masternode.instance().map(Instance::startedAt).orElse(trial.now());
        boolean isUnheard =
                network.isStandby(masternode)
                        && network.nodeId(masternode)
                                .filter(id -> network.seats().wasHeardSince(id, start))
                                .isEmpty();
        return isUnheard && network.count(Standing.LIVE) > 0
                ? Verdict.fail(
                        "no voter received a heartbeat of standby %s since its start"
                                .formatted(masternode.name()))
                : Verdict.pass();
    }

    /** Whether the gate requires blocks rather than heartbeats, in a wave or in the final gate. */
    static boolean asksForBlocks(TimeNetworkSpec spec, boolean atTheEnd) {
        Duration interval = spec.chain().blockInterval().duration();
        return atTheEnd
                || switch (spec.rollout().gates().blocks().when()) {
                    case EVERY_WAVE -> true;
                    case FINAL -> false;
                    case AUTO -> interval.compareTo(LONGEST_INTERVAL_OF_EVERY_WAVE) <= 0;
                };
    }

    private static Verdict judgeBlocks(Trial trial) {
        if (trial.baseline().isEmpty()) {
            return Verdict.unknown("measured once the masternodes are ready");
        }
        GateBaseline from = trial.baseline().get();
        BlockGateSpec wanted = trial.spec().rollout().gates().blocks();
        long advance = trial.network().height() - from.height();
        Verdict signed =
                wanted.signedByUpgraded() && advance > 0
                        ? judgeSigned(trial, from.height())
                        : Verdict.pass();
        if (trial.network().isShared() && !(signed instanceof Verdict.Pass)) {
            return signed;
        }
        if (isDisturbed(trial, from)) {
            return missing(
                    trial,
                    advance > 0,
                    "%s missed since %s"
                            .formatted(Words.count(missedSince(trial, from), "slot"), from.at()));
        }
        if (advance < wanted.minAdvance()) {
            return missing(
                    trial,
                    advance > 0,
                    "%d of %d blocks since height %d%s"
                            .formatted(
                                    Math.max(0, advance),
                                    wanted.minAdvance(),
                                    from.height(),
                                    nextDue(trial)));
        }
        if (missedSince(trial, from) + Baselines.lateSlots(trial) > 0
                && !isCatchingUp(trial, from, advance)) {
            return missing(
                    trial, false, "block %d is overdue".formatted(trial.network().height() + 1));
        }
        return signed;
    }

    /** Whether the chain was halted for a long time before the baseline and is catching up with its schedule. */
    private static boolean isCatchingUp(Trial trial, GateBaseline from, long advance) {
        long backlog = -missedSince(trial, from);
        Duration interval = trial.spec().chain().blockInterval().duration();
        long newSlots = Duration.between(from.at(), trial.now()).dividedBy(interval);
        return backlog > LONG_BACKLOG && advance > newSlots + 1;
    }

    private static String nextDue(Trial trial) {
        ChainSpec chain = trial.spec().chain();
        return trial.network()
                .headSlot()
                .map(head -> head.plus(chain.blockInterval().duration()))
                .filter(due -> due.isAfter(trial.now().plus(NOTABLE_WAIT)))
                .map(due -> ", the next is due at " + due)
                .orElse("");
    }

    /** Reports missing blocks. On a shared chain they only delay the wave, if it signs the blocks that do arrive. */
    private static Verdict missing(Trial trial, boolean comes, String message) {
        boolean isOfOthers = trial.areOthersToBlame() || (trial.network().isShared() && comes);
        return isOfOthers ? new Verdict.HeldUp(message) : Verdict.fail(message);
    }

    /** Whether a slot was missed since the baseline. */
    static boolean isDisturbed(Trial trial, GateBaseline from) {
        return missedSince(trial, from) > 0;
    }

    private static long missedSince(Trial trial, GateBaseline from) {
        return trial.network().missedSlots() - from.missedSlots();
    }

    private static Verdict judgeSigned(Trial trial, long from) {
        return trial.eachSigner((one, status) -> judgeSigned(trial, one, status, from));
    }

    private static Verdict judgeSigned(
            Trial trial, Masternode masternode, NodeStatus status, long from) {
        long seen = trial.network().activity().lastSigned(status.nodeId());
        return seen > from
                ? Verdict.pass()
                : Verdict.fail(
                        "no other masternode saw %s sign a block above height %d, the last was %d"
                                .formatted(masternode.name(), from, seen));
    }

    /** Passes if the nodes report no heartbeats; the final gate still checks blocks. */
    private static Verdict judgeHeartbeats(Trial trial) {
        return trial.network().activity().hasHeartbeats()
                ? trial.eachSigner((one, status) -> judgeHeartbeat(trial, one, status))
                : Verdict.pass();
    }

    private static Verdict judgeHeartbeat(Trial trial, Masternode masternode, NodeStatus status) {
        Instant start = masternode.instance().map(Instance::startedAt).orElse(trial.now());
        long members = 1 + trial.network().activity().seenSince(status.nodeId(), start);
        int quorum = trial.network().quorum().votes();
        int wanted =
                trial.network().isShared() ? Math.min(quorum, trial.network().answers()) : quorum;
        return members >= wanted
                ? Verdict.pass()
                : Verdict.fail(
                        "heartbeat of %s since its start known to %d masternodes, expected %d"
                                .formatted(masternode.name(), members, wanted));
    }
}
