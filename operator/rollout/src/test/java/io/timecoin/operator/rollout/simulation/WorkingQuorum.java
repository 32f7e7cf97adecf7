package io.timecoin.operator.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The invariant on outcomes: after every step, the voters that really sign and approve are a quorum, unless outages
 * explain it. It does not ask which action was at fault, so it covers restarts, registrations and deregistrations of
 * any owner alike.
 */
final class WorkingQuorum {
    /** No operator can tell a voter that has missed fewer blocks from one whose vote came late. */
    private static final int BLOCKS_OF_DOUBT = 3;

    private final FakeNetwork network;

    /** The voters that were down when they got what they run, so that the quorum has lost nothing by it. */
    private final Set<String> wereDown = new HashSet<>();

    private boolean isWaived;

    WorkingQuorum(FakeNetwork network) {
        this.network = network;
    }

    /** Notes a restart that is about to happen. */
    void restarting(Restart restart) {
        if (restart.wasLive() || !network.isMember(restart.name())) {
            wereDown.remove(restart.name());
        } else {
            wereDown.add(restart.name());
        }
    }

    /**
     * Notes that an operator restarts, registers or deregisters.
     *
     * @param isExempt whether the spec or a halted chain lifts the limit, which then holds again once every voter works
     */
    void acting(boolean isExempt) {
        isWaived |= isExempt || network.nodes().stream().anyMatch(this::hasJustFallenSilent);
    }

    /**
     * Checks the network.
     *
     * @param demandsSignatures whether the spec lets the operator find a voter that signs nothing
     */
    void check(boolean demandsSignatures) {
        List<String> spoiled =
                network.nodes().stream()
                        .filter(node ->
                                network.isMember(node.name)
                                        && !wereDown.contains(node.name)
                                        && isSpoiled(node, demandsSignatures))
                        .map(node -> node.name)
                        .toList();
        isWaived &= network.nodes().stream().anyMatch(node -> node.signsOnce || isSpoiled(node, true));
        if (!isWaived) {
            assertThat(spoiled)
                    .as("the voters of %d that a change keeps from signing or approving", network.quorum().members())
                    .hasSizeLessThanOrEqualTo(network.quorum().faultTolerance());
        }
    }

    private boolean hasJustFallenSilent(FakeNode node) {
        return node.signsOnce
                && node.lastSigned > node.heightAtStart
                && network.height() - node.lastSigned < BLOCKS_OF_DOUBT;
    }

    private static boolean isSpoiled(FakeNode node, boolean demandsSignatures) {
        boolean works =
                switch (node.behaviour) {
                    case GOOD, WRONG_VERSION -> true;
                    case NEVER_SIGNS -> !demandsSignatures;
                    case CANNOT_HANDSHAKE,
                            CRASHES,
                            HANGS,
                            ANSWERS_SOMETHING_ELSE,
                            NEVER_SYNCS,
                            WRONG_NETWORK,
                            NEVER_APPROVES ->
                            false;
                };
        return !node.isAiling
                && node.lateFault.isEmpty()
                && (!works || node.abstains || node.imageMissing || node.unschedulable);
    }
}
