package io.timecoin.node.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.FinalityEvent;
import io.timecoin.node.finality.api.FinalityTimer;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lock handover from the perspective of masternode 0. */
class LockHandoverTest {
    private static final Instant NOW = Instant.EPOCH.plusSeconds(60);

    private final OneApprover world = new OneApprover(RuleSet.THIRD);

    /** Four voters remain; number 4 has left. */
    @ParameterizedTest(name = "{0} of the others have taken over, {1} have not, {2} have left: {3}")
    @CsvSource({
        "2, 0, 0, true",
        "1, 0, 0, false",
        "1, 0, 1, false",
        "0, 2, 0, false",
        "0, 3, 0, true",
        "0, 2, 1, true",
        "1, 1, 0, false"
    })
    void approvesAgainOnceItKnowsWhatTheSetBeforeHasLocked(int informed, int uninformed, int left, boolean approves) {
        world.beginSet(5);
        world.beginSet(4);
        step(world.commit(NOW));

        List<FinalityEffect> effects =
                IntStream.rangeClosed(1, informed + uninformed)
                        .mapToObj(number -> world.report(number, 1, number <= informed))
                        .flatMap(this::step)
                        .toList();
        List<FinalityEffect> last =
                IntStream.range(0, left).mapToObj(_ -> world.report(4, 1, true)).flatMap(this::step).toList();

        assertThat(Stream.concat(effects.stream(), last.stream()).anyMatch(new FinalityEffect.Adopted(2)::equals))
                .isEqualTo(approves);
    }

    @Test
    void twoOfSixVotersHandTheLocksOnEvenIfOneIsANewcomer() {
        begin(List.of(0, 1, 2, 3, 4));
        begin(List.of(0, 1, 2, 3, 4, 5));

        take(world.report(5, 1, true));
        assertThat(world.finality.hasTakenOver()).isFalse();
        take(world.report(1, 1, true));

        assertThat(world.finality.hasTakenOver()).isTrue();
    }

    @Test
    void aNewcomerDoesNotCountAsAVoterOfTheEndedSet() {
        begin(List.of(0, 1, 2, 3, 4));

        take(world.report(1, 0, false));
        take(world.report(4, 0, true));

        assertThat(world.finality.hasTakenOver()).isFalse();
    }

    @Test
    void aNewcomerReportsOnlyAfterItHasTakenOver() {
        begin(List.of(1, 2, 3));
        begin(List.of(0, 1, 2, 3));
        assertThat(world.finality.reportOf(1)).isEmpty();

        take(world.report(1, 1, false));
        take(world.report(2, 1, false));

        assertThat(world.finality.reportOf(1)).singleElement().matches(report -> report.takenOver().isPresent());
    }

    @Test
    void statementsReplaceTheReportsAndConflictingSpendsFreezeTheirCoin() {
        Transaction single = world.payments(1).getFirst();
        List<Transaction> stated = List.of(single, world.payment(), world.secondPayment());
        begin(List.of(0, 1));

        take(new FinalityEvent.Recovered(1, stated, List.of()));

        assertThat(
                        step(new FinalityEvent.TimerFired(FinalityTimer.APPROVE))
                                .filter(FinalityEffect.Approve.class::isInstance)
                                .map(FinalityEffect.Approve.class::cast))
                .flatMap(approve -> approve.batch().txids())
                .containsExactly(single.txid());
        assertThat(world.finality.lockedTransactions()).containsExactlyInAnyOrderElementsOf(stated);
    }

    @Test
    void aStatedSpendOfSomebodyElsesCoinLocksNothing() {
        begin(List.of(0, 1));

        take(new FinalityEvent.Recovered(1, List.of(world.payment(), world.theft()), List.of()));

        assertThat(world.finality.lockedTransactions()).containsExactly(world.payment());
    }

    @Test
    void afterARestartAPaymentIsApprovedAsSoonAsItsParentIsCertifiedAgain() {
        Transaction parent = world.payment();
        Transaction child = world.paymentAfter(parent);
        world.disk.saveLocks(parent, 1);
        world.disk.saveLocks(child, 1);
        Finality restarted = world.restarted();
        restarted.step(new FinalityEvent.Started(), NOW);
        restarted.step(new FinalityEvent.TimerFired(FinalityTimer.APPROVE), NOW);

        world.approvals(parent, 3).forEach(batch -> restarted.step(new FinalityEvent.Approved(batch), NOW));

        assertThat(restarted.step(new FinalityEvent.TimerFired(FinalityTimer.APPROVE), NOW))
                .filteredOn(FinalityEffect.Approve.class::isInstance)
                .flatMap(approve -> ((FinalityEffect.Approve) approve).batch().txids())
                .containsExactly(child.txid());
    }

    private void begin(List<Integer> voters) {
        world.beginSet(voters);
        take(world.commit(NOW));
    }

    private void take(FinalityEvent event) {
        world.settle(world.finality, event, NOW);
    }

    private Stream<FinalityEffect> step(FinalityEvent event) {
        return world.settle(world.finality, event, NOW).stream();
    }
}
