package io.timecoin.operator.rollout.reconcile;

import io.timecoin.crds.v1alpha1.spec.Tier;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.status.Seats;
import io.timecoin.operator.rollout.network.ExternalVoter;
import io.timecoin.operator.rollout.network.HandoverProgress;
import io.timecoin.operator.rollout.network.Masternode;
import io.timecoin.operator.rollout.network.Network;
import io.timecoin.operator.rollout.network.Observation;
import io.timecoin.operator.rollout.network.Quorum;
import io.timecoin.operator.rollout.text.MessageText;
import io.timecoin.operator.rollout.text.PauseText;
import java.util.List;
import java.util.Optional;

/** Checks the preconditions for deregistering a masternode and for stopping it (scaling-reference.md). */
public final class DeregistrationChecks {

    /** The TimeNetwork annotation that names a masternode to remove without the checks that protect the chain. */
    public static final String FORCE = "time-coin.io/force-removal";

    /** The minimum number of voters, across all owners. */
    public static final int MIN_VOTERS = 3;

    private DeregistrationChecks() {}

    /** Describes what a deregistration waits for; empty if the chain does not need the masternode. */
    public static Optional<String> blocker(ReconcileInput input, Masternode leaver) {
        Network network = input.network();
        if (!network.isVoter(leaver) || isForced(input, leaver)) {
            return Optional.empty();
        }
        List<String> successors = network.awaitedSeats().stream().map(Masternode::name).toList();
        if (!successors.isEmpty()) {
            return Optional.of("a seat for " + MessageText.abbreviate(successors) + " first");
        }
        int live = network.counting().count() - (network.counting().contains(leaver) ? 1 : 0);
        return shortfall(live, Math.max(1, network.quorum().members() - 1))
                .map(count -> "a live quorum without it: " + count + howToForce(leaver));
    }

    /**
     * Describes the proof that a deregistration waits for; empty if the proven voters are a quorum without the leaver.
     */
    public static Optional<String> missingProof(ReconcileContext context, Masternode leaver) {
        ProvenVoters proven = context.proven();
        if (proven.canSpare(leaver) || isForced(context.input(), leaver)) {
            return Optional.empty();
        }
        return Optional.of("a proven quorum without it: " + proven.describe() + howToForce(leaver));
    }

    /** Whether a voter's deregistration is in a block, and only its seat motion is missing. */
    public static boolean awaitsMotion(ReconcileInput input, Masternode leaver) {
        Network network = input.network();
        return network.nodeId(leaver)
                .flatMap(id -> network.head().flatMap(head -> head.seats().voter(id)))
                .filter(Seats.Voter::departing)
                .isPresent();
    }

    /** Describes why a deregistered masternode must keep running; empty once the chain does not need its locks. */
    public static Optional<String> handover(ReconcileInput input, Masternode former) {
        if (former.tier() == Tier.NONE || former.assigned().isEmpty() || isForced(input, former)) {
            return Optional.empty();
        }
        Observation everyone = new Observation(input.roster().all(), input.registrations(), input.now());
        Network network = Network.of(everyone, input.now());
        Optional<HandoverProgress> handover = HandoverProgress.of(network);
        if (handover.filter(HandoverProgress::isComplete).isPresent()) {
            return Optional.empty();
        }
        String count =
                handover.map(seen -> "%d voters have taken over, %d must".formatted(seen.tookOver(), seen.needed()))
                        .orElse("no node answers");
        // Rule set 4 hands over no locks, but the others may still lack the block that has ended the old set.
        boolean handsOver = network.head().filter(head -> head.rules().inForce() >= RuleSet.FOURTH.number()).isEmpty();
        return Optional.of((handsOver ? "the lock handover: " : "the new voter set: ") + count + howToForce(former));
    }

    /** Whether a voter should leave although the chain has the minimum number of voters and no successor. */
    public static boolean lacksSuccessor(ReconcileInput input) {
        Network network = input.network();
        return network.quorum().members() <= MIN_VOTERS
                && network.awaitedSeats().isEmpty()
                && input.roster().leaving().stream().anyMatch(network::isVoter);
    }

    /** Why the network's masternodes cannot all leave, if {@code spec.deregistered} asks for that. */
    public static Optional<String> refusal(ReconcileInput input) {
        if (!input.spec().deregistered() || input.roster().registered().isEmpty()) {
            return Optional.empty();
        }
        Network network = input.network();
        Tier tier = input.roster().registered().getFirst().tier();
        if (AdmissionPolicy.refusal(input.spec().chain(), tier, false).isPresent()) {
            return Optional.of("the chain is closed, so its masternodes never change");
        }
        if (input.hibernation().isPresent()) {
            return Optional.of("the network is hibernated; set spec.hibernated to false");
        }
        if (input.spec().rollout().paused()) {
            return Optional.of("a pause blocks all changes; " + PauseText.ADVICE);
        }
        if (input.isHalted() || network.lacksQuorum()) {
            return Optional.of("the chain is halted, " + QuorumBudget.describe(network));
        }
        return network.head().isEmpty() ? Optional.empty() : successionProblem(network.externalVoters());
    }

    private static Optional<String> successionProblem(List<ExternalVoter> others) {
        if (others.size() < MIN_VOTERS) {
            return Optional.of(
                    "a chain needs %d voters, and other owners have %d; endorse more of their masternodes first"
                            .formatted(MIN_VOTERS, others.size()));
        }
        int live = (int) others.stream().filter(ExternalVoter::live).count();
        return shortfall(live, others.size()).map("the chain would halt: "::concat);
    }

    private static Optional<String> shortfall(int live, int voters) {
        int needed = new Quorum(voters).votes();
        return live >= needed
                ? Optional.empty()
                : Optional.of(
                        "%d of the other %d voters are live, and a block needs %d".formatted(live, voters, needed));
    }

    private static boolean isForced(ReconcileInput input, Masternode masternode) {
        return masternode.name().equals(input.annotations().get(FORCE));
    }

    private static String howToForce(Masternode masternode) {
        return " (the annotation %s: %s skips this check)".formatted(FORCE, masternode.name());
    }
}
