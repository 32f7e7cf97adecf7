package io.timecoin.operator.rollout.gates;

import io.timecoin.node.status.NodeStatus;
import io.timecoin.operator.rollout.network.ContainerState;
import io.timecoin.operator.rollout.network.Health;
import io.timecoin.operator.rollout.network.Instance;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Standing;
import io.timecoin.operator.rollout.text.Words;
import java.time.Duration;

/**
 * Checks that each masternode runs the target revision and reports its version. The failure is permanent for a node on
 * another network, chain or protocol version, for one that lacks the active rule set, and for a crash loop.
 */
final class VersionGate implements Gate {
    /** The message suffix for a container that does not appear to run a masternode. */
    private static final String NO_MASTERNODE = "; is that the image of a masternode?";

    private static final String NEEDS_CPU = "; give it more CPU, or run fewer nodes on its machine";

    /** A node responds within seconds of its start, long before it has synced. */
    private static final Duration FIRST_ANSWER = Duration.ofSeconds(60);

    /** Restarts before a crash loop counts as permanent; the first ones may have an external cause. */
    private static final int CRASHES = 3;

    @Override
    public Verdict judge(Trial trial) {
        return trial.each(masternode -> judge(trial, masternode));
    }

    private Verdict judge(Trial trial, Masternode masternode) {
        if (masternode.instance().isEmpty()) {
            return Verdict.fail(
                    masternode.container() instanceof ContainerState.Refused(String words)
                            ? refused(masternode, words)
                            : masternode.name() + " has no instance yet");
        }
        Instance instance = masternode.instance().get();
        if (!masternode.runs(trial.target().id())) {
            return Verdict.fail(
                    "%s runs revision %s, expected %s"
                            .formatted(
                                    masternode.name(), instance.revision(), trial.target().id()));
        }
        return switch (masternode.container()) {
            case ContainerState.Waiting waiting ->
                    judgeWaiting(masternode.name(), instance, waiting);
            case ContainerState.Stopped(String reason) ->
                    Verdict.fail(masternode.name() + " is stopped: " + reason);
            case ContainerState.Refused(String words) -> Verdict.fail(refused(masternode, words));
            case ContainerState.Running() ->
                    trial.network()
                            .answer(masternode)
                            .map(status -> judgeAnswer(trial, masternode, status))
                            .orElseGet(() -> judgeSilence(trial, masternode, instance));
        };
    }

    private static String refused(Masternode masternode, String words) {
        return masternode.name() + " cannot be created: " + words;
    }

    private static Verdict judgeWaiting(
            String name, Instance instance, ContainerState.Waiting waiting) {
        if (waiting.isCrashLoop() && instance.restarts() >= CRASHES) {
            return Verdict.failForGood(
                    "%s is in a crash loop: %d restarts%s"
                            .formatted(name, instance.restarts(), waiting.detail()));
        }
        return Verdict.fail(name + " does not start: " + waiting.reason());
    }

    private static Verdict judgeSilence(Trial trial, Masternode masternode, Instance instance) {
        String name = masternode.name();
        if (masternode.health() instanceof Health.Foreign(String answer)) {
            return new Verdict.Fail(
                    "%s runs %s, which does not answer as a masternode does: %s%s"
                            .formatted(name, trial.target().image(), answer, NO_MASTERNODE),
                    false,
                    true);
        }
        if (masternode.health() instanceof Health.Unreachable(String cause, boolean isSlow)
                && isSlow) {
            return slow(trial, masternode, "%s is slow: %s%s".formatted(name, cause, NEEDS_CPU));
        }
        // A container that neither the operator nor a peer has reached since its start may not be a
        // masternode. By the final gate, each has passed its wave as one.
        Duration silent = Duration.between(instance.startedAt(), trial.now());
        boolean foreign =
                !trial.atTheEnd()
                        && silent.compareTo(FIRST_ANSWER) >= 0
                        && !trial.network().connections().isSeen(name);
        String doubt =
                foreign
                        ? "; it has run %s for %s%s"
                                .formatted(trial.target().image(), Words.of(silent), NO_MASTERNODE)
                        : "";
        return trial.network().standing(masternode) == Standing.DOWN
                ? new Verdict.Fail(
                        name + " does not answer, and no masternode is connected with it" + doubt,
                        false,
                        foreign)
                : new Verdict.Unknown(
                        name + " does not answer: " + cause(masternode) + doubt, foreign);
    }

    private static Verdict slow(Trial trial, Masternode masternode, String problem) {
        return trial.network().standing(masternode) == Standing.DOWN
                ? Verdict.fail(problem)
                : new Verdict.Unknown(problem, false);
    }

    private static String cause(Masternode masternode) {
        return switch (masternode.health()) {
            case Health.Unreachable(String cause, _) -> cause;
            case Health.Foreign(String answer) -> answer;
            case Health.NotRunning() -> "not running";
            case Health.Answered _ -> "its last answer is old";
        };
    }

    private static Verdict judgeAnswer(Trial trial, Masternode masternode, NodeStatus status) {
        String network = Words.of(trial.spec().chain().network());
        NodeStatus other = reference(trial, status);
        if (!status.network().equals(network)) {
            return foreign(masternode, "network", status.network(), network);
        }
        if (!status.chain().genesisHash().equals(trial.network().genesis())) {
            return foreign(
                    masternode, "genesis", status.chain().genesisHash(), trial.network().genesis());
        }
        if (status.protocolVersion() != other.protocolVersion()) {
            return foreign(
                    masternode,
                    "protocol version",
                    Integer.toString(status.protocolVersion()),
                    Integer.toString(other.protocolVersion()));
        }
        int inForce = rulesInForce(trial);
        if (status.rules().known() < inForce) {
            return Verdict.failForGood(
                    "%s has halted: %s knows rule sets up to %d, and the chain follows rule set %d"
                            .formatted(
                                    masternode.name(),
                                    trial.target().image(),
                                    status.rules().known(),
                                    inForce));
        }
        if (!trial.target().mayReport(status.version())) {
            return Verdict.fail(
                    "%s reports version %s, expected %s"
                            .formatted(
                                    masternode.name(), status.version(), trial.target().version()));
        }
        return Verdict.pass();
    }

    private static int rulesInForce(Trial trial) {
        return trial.network().masternodes().stream()
                .flatMap(one -> trial.network().answer(one).stream())
                .filter(status -> status.chain().genesisHash().equals(trial.network().genesis()))
                .mapToInt(status -> status.rules().inForce())
                .max()
                .orElse(0);
    }

    private static Verdict foreign(
            Masternode masternode, String what, String measured, String wanted) {
        return Verdict.failForGood(
                "%s reports %s %s, expected %s".formatted(masternode.name(), what, measured, wanted));
    }

    /** Returns the status whose protocol version this node must match, preferably of an unchecked masternode. */
    private static NodeStatus reference(Trial trial, NodeStatus self) {
        return trial
                .network()
                .masternodes(other -> trial.amongThemselves() == trial.isNew(other))
                .stream()
                .flatMap(other -> trial.network().answer(other).stream())
                .findFirst()
                .orElse(self);
    }
}
