package io.timecoin.simulator.generator;

import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.wire.FinalityMessage.FinalityProofs;
import io.timecoin.node.wire.TransactionMessage.TransactionBroadcast;
import io.timecoin.simulator.actor.FreshPayments;
import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.check.Situation;
import io.timecoin.simulator.history.DecidedChain;
import io.timecoin.simulator.network.MessageLoss;
import io.timecoin.simulator.network.Violation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Takes a chain from rule set 1 or 3 to rule set 4, as careless owners do. They finalize their upgrade at any moment,
 * and let the activation forget whatever any status has listed for long, as well as payments that have just been sent.
 */
public final class Activation {
    /** Up to three activations, each of which a leader that was refused before tries again only after a pause. */
    private static final int MAX_BLOCKS = 40;

    /** Allows for the longest rounds, and for the voters to resend their locks. */
    private static final Duration MARGIN = Duration.ofMinutes(1);

    private static final Duration STEP = Duration.ofMillis(200);
    private static final Duration FAULT = Duration.ofSeconds(8);

    /** Longer than a payment takes to grow old, unless the run has the real waiting times. */
    private static final Duration AGEING = Duration.ofSeconds(22);

    private final Simulation simulation;
    private final VirtualNetwork network;
    private final Random random;
    private final GeneratedSetup setup;
    private final FaultInjector faults;
    private final FreshPayments fresh;
    private final Set<Hash> named = new HashSet<>();

    public Activation(
            Simulation simulation,
            VirtualNetwork network,
            Random random,
            GeneratedSetup setup,
            FaultInjector faults,
            FreshPayments fresh) {
        this.simulation = simulation;
        this.network = network;
        this.random = random;
        this.setup = setup;
        this.faults = faults;
        this.fresh = fresh;
    }

    /** Whether the chain is under rule set 4. A rewind can undo that. */
    public boolean isComplete() {
        return simulation.history().chain().rules().hasClaims();
    }

    /** Has the owners try, amid the faults of the run. */
    public void attempt() {
        if (isComplete() || !fresh.hasSpareCoins()) {
            return;
        }
        switch (random.nextInt(4)) {
            case 0 -> awaitHandoverWithoutReports();
            case 2 -> fresh.freeze();
            case 1 -> sendNamedConflicts();
            default -> sendNamedPaymentToOneVoter();
        }
        finalizeUpgrade();
        nameListed();
    }

    private void awaitHandoverWithoutReports() {
        DecidedChain chain = simulation.history().chain();
        long set = chain.setAfter(chain.height());
        faults.lose(
                new MessageLoss(MessageLoss.Kind.LOCK_REPORTS, faults.aloneOrWithOthers(network.node(0))),
                FAULT.multipliedBy(2));
        network.runUntil(() -> chain.setAfter(chain.height()) != set, FAULT);
    }

    /** They are contested, and still young at the next slot. */
    private void sendNamedConflicts() {
        network.runUntilBeforeSlot(STEP);
        fresh.freeze().forEach(payment -> named.add(payment.txid()));
    }

    /** It grows old, and nobody contests it. */
    private void sendNamedPaymentToOneVoter() {
        VirtualNode voter = network.node(random.nextInt(network.nodes().size()));
        Transaction payment = fresh.submitTo(List.of(voter));
        named.add(payment.txid());
        faults.lose(
                (from, _, message) ->
                        from == voter && (message instanceof TransactionBroadcast || message instanceof FinalityProofs),
                AGEING.plus(FAULT));
        network.run(AGEING);
    }

    private void finalizeUpgrade() {
        setup.finalizeUpgrade();
        simulation.reached(Situation.FINALIZED_UPGRADE);
    }

    private void nameListed() {
        network.up().stream()
                .flatMap(node -> node.status().rules().locks().unresolved().stream())
                .filter(payment -> payment.since().plus(setup.settleTimes().after()).isBefore(network.now()))
                .forEach(payment -> named.add(Hash.fromHex(payment.txid())));
        if (!named.isEmpty()) {
            network.nodes().stream()
                    .filter(node -> !node.config().forgotten().equals(named))
                    .forEach(node -> node.forget(named));
            simulation.reached(Situation.NAMED_PAYMENTS);
        }
    }

    /** Requires that the chain reaches rule set 4, once the faults and the double spends have ended. */
    public void requireCompletion() {
        finalizeUpgrade();
        Instant deadline =
                network.now()
                        .plus(network.untilNextSlot())
                        .plus(network.blockInterval().multipliedBy(MAX_BLOCKS))
                        .plus(setup.settleTimes().after())
                        .plus(MARGIN);
        while (!isComplete()) {
            nameListed();
            if (network.now().isAfter(deadline)) {
                throw new Violation(
                        "the chain stays under rule set %d: %s"
                                .formatted(
                                        simulation.history().chain().rules().number(),
                                        network.up().stream().map(node -> node.status().rules()).toList()));
            }
            network.run(Duration.ofSeconds(2));
        }
        simulation.reached(Situation.ACTIVATION);
    }
}
