package io.timecoin.operator.rollout.simulation;

import io.timecoin.node.status.PaymentFlow;
import io.timecoin.operator.rollout.network.Quorum;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The real payments of a {@link FakeNetwork}, apart from the probe. They are accounted for between two changes of the
 * network, so they need no steps of their own.
 */
final class FakePayments {
    /** What one process has seen of them. */
    static final class Sight {
        private final Deque<Instant> finalAt = new ArrayDeque<>();
        private Optional<Instant> pendingSince = Optional.empty();
        private Optional<Instant> heldBackAt = Optional.empty();
        private Optional<Instant> lastVote = Optional.empty();

        /** When it last voted for a payment. */
        Optional<Instant> lastVote() {
            return lastVote;
        }

        PaymentFlow report() {
            return new PaymentFlow(List.copyOf(finalAt), pendingSince, heldBackAt);
        }
    }

    /** Whether clients send a payment every second. */
    boolean areSent;

    private boolean arePending;

    /** Accounts for time in which nothing else has changed. */
    void run(Instant from, Instant to, FakeNetwork network) {
        if (!areSent && !arePending) {
            return;
        }
        List<FakeNode> voters = network.nodes().stream().filter(node -> network.isMember(node.name)).toList();
        Quorum quorum = network.quorum();
        List<FakeNode> able =
                voters.stream()
                        .filter(node ->
                                node.isSynced(from)
                                        && !holdsBack(node)
                                        && !network.seats.withoutLocks.contains(node.name))
                        .toList();
        List<FakeNode> voting = able.stream().filter(node -> !node.ignoresPayments).toList();
        network.nodes().stream()
                .filter(node -> !able.contains(node))
                .forEach(node -> node.payments.heldBackAt = Optional.of(to));
        arePending = voting.size() < quorum.votes();
        boolean areIgnored = arePending && able.size() >= quorum.votes();
        for (FakeNode node : voters) {
            Sight sight = node.payments;
            sight.pendingSince =
                    areIgnored && able.contains(node)
                            ? sight.pendingSince.or(() -> Optional.of(from))
                            : Optional.empty();
        }
        for (FakeNode node : voting) {
            node.payments.lastVote = Optional.of(to);
            if (!arePending) {
                addFinal(node.payments.finalAt, from, to);
            }
        }
    }

    private static boolean holdsBack(FakeNode node) {
        return node.behaviour == Behaviour.NEVER_APPROVES
                || node.abstains
                || node.lostDisk.isPresent()
                || node.height < node.abstainsUntil;
    }

    private static void addFinal(Deque<Instant> seconds, Instant from, Instant to) {
        long first = Math.max(from.getEpochSecond() + 1, to.getEpochSecond() - PaymentFlow.KEPT_SECONDS);
        for (long second = first; second <= to.getEpochSecond(); second++) {
            seconds.addLast(Instant.ofEpochSecond(second));
            if (seconds.size() > PaymentFlow.KEPT_SECONDS) {
                seconds.removeFirst();
            }
        }
    }
}
