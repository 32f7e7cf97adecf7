package io.timecoin.node.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.finality.LockReport;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.FinalityEvent;
import io.timecoin.node.finality.api.FinalityTimer;
import io.timecoin.node.finality.api.KeyState;
import io.timecoin.node.step.Slices;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What masternode 0 reports about an ended set, and which reports of others count. */
class LockReportsTest extends ScriptedVoters {
    LockReportsTest() {
        super(RuleSet.THIRD);
    }

    private final Transaction payment = world.payment();

    @Test
    void aSetIsReportedOnlyOnceItHasEndedAndWithEveryLock() {
        assertThat(approvedAfter(payment)).containsExactly(payment.txid());
        assertThat(node.reportOf(0)).isEmpty();
        world.beginSet(5);

        List<FinalityEffect> effects = take(world.commit(NOW));

        assertThat(effects)
                .contains(new FinalityEffect.AskReports(0), new FinalityEffect.Report(node.reportOf(0).getFirst()));
        assertThat(node.reportOf(0)).flatMap(LockReport::txids).containsExactly(payment.txid());
        assertThat(node.reportOf(0).getFirst().takenOver()).isEmpty();
        assertThat(take(RESEND)).contains(new FinalityEffect.AskReports(0));
    }

    @Test
    void nothingIsApprovedBetweenTheEndOfASetAndItsTakeover() {
        changeSet();
        assertThat(approvedAfter(payment)).isEmpty();
        assertThat(node.describeHandover()).endsWith("2 of 4 received");

        report(REPORTER, List.of());

        assertThat(approvedAfter()).containsExactly(payment.txid());
        assertThat(node.obstacles()).isEmpty();
        assertThat(take(RESEND)).doesNotHaveAnyElementsOfTypes(FinalityEffect.AskReports.class);
    }

    @Test
    void aNodeThatMayHaveLostLocksNeitherReportsNorCountsItself() {
        world.keyState = KeyState.caughtUp(false);
        changeSet();
        report(REPORTER, List.of());
        assertThat(node.reportOf(0)).isEmpty();
        assertThat(node.hasTakenOver()).isFalse();

        world.keyState = KeyState.caughtUp(true);
        take(RESEND);

        assertThat(node.hasTakenOver()).isTrue();
    }

    @Test
    void aSetIsNotReportedBeforeTheLocksOfTheOneBeforeAreTakenOver() {
        changeSet();
        world.beginSet(4);
        assertThat(take(world.commit(NOW)))
                .contains(new FinalityEffect.AskReports(0), new FinalityEffect.AskReports(1));
        assertThat(node.reportOf(1)).isEmpty();

        List<FinalityEffect> effects = take(world.report(REPORTER, 0, false));

        assertThat(node.adoptedSet()).isOne();
        assertThat(only(FinalityEffect.Report.class, effects))
                .extracting(sent -> sent.report().set())
                .containsExactly(1L);
        assertThat(approvedAfter(payment)).isEmpty();
    }

    @Test
    void aReportFollowsTheLocksThatAreTakenOverAndThoseThatBlocksDecide() {
        handOver(List.of(payment));
        assertThat(node.reportOf(0)).flatMap(LockReport::txids).containsExactly(payment.txid());

        take(world.commit(NOW, payment));
        assertThat(node.reportOf(0)).flatMap(LockReport::txids).isEmpty();
    }

    @Test
    void onlyVotersOfASetOrALaterOneMayRequestItsReports() {
        changeSet();

        assertThat(node.mayRequestReport(0, world.key(4))).isTrue();
        assertThat(node.mayRequestReport(0, world.key(5))).isFalse();
        assertThat(node.mayRequestReport(2, world.key(1))).isFalse();
    }

    @Test
    void aNewcomerMaySignOnlyAReportThatForwardsLocks() {
        world.beginSet(List.of(1, 2, 3, 4));

        assertThat(maySign(4, true)).isTrue();
        assertThat(maySign(4, false)).isFalse();
        assertThat(maySign(0, true)).isTrue();
    }

    @Test
    void aReportCountsOnlyOnceItsPaymentsHaveArrivedWithTheirSignatures() {
        Transaction unsigned = unsigned(world.secondPayment());
        Transaction malformed = join(payment.spends().getFirst(), payment);
        changeSet();

        report(REPORTER, List.of(unsigned));
        report(REPORTER, List.of(malformed));
        world.report(REPORTER, List.of(payment)).forEach(this::take);
        assertThat(node.hasTakenOver()).isFalse();

        gossip(payment);
        assertThat(node.lockedTransactions()).containsExactly(payment);
    }

    @Test
    void aMissingPaymentIsRequestedAgainAndMayArriveInABlock() {
        changeSet();
        world.report(REPORTER, List.of(payment)).forEach(this::take);
        assertThat(take(RESEND))
                .contains(new FinalityEffect.Ask(List.of(payment.txid()), List.of(world.key(REPORTER))));

        take(world.commit(NOW, payment));
        take(RESEND);

        assertThat(node.hasTakenOver()).isTrue();
    }

    @Test
    void aReportThatForwardsLocksCountsOnlyOnceItsPaymentsHaveArrived() {
        changeSet();
        take(part(1, Hash.ZERO, 0, 1, true, payment));
        take(part(2, Hash.ZERO, 0, 1, true, payment));

        assertThat(node.hasTakenOver()).isFalse();
    }

    @Test
    void aReportCountsOnlyWithAllPartsOfOneAndTheSameCopy() {
        Hash other = payment.txid();
        changeSet();

        for (FinalityEvent part :
                List.of(
                        part(REPORTER, Hash.ZERO, 0, 2, false),
                        part(REPORTER, Hash.ZERO, 0, 2, false),
                        part(REPORTER, other, 1, 2, false),
                        part(REPORTER, other, 0, 3, false),
                        part(REPORTER, other, 1, 2, false),
                        part(REPORTER, other, 0, 2, true),
                        part(REPORTER, other, 0, 2, true))) {
            take(part);
            assertThat(node.hasTakenOver()).isFalse();
        }

        take(part(REPORTER, other, 1, 2, true));
        assertThat(node.hasTakenOver()).isTrue();
    }

    @Test
    void aReportThatCameEarlyIsDiscardedWithItsPayments() {
        take(new FinalityEvent.Started());
        report(REPORTER, List.of(payment));
        take(world.commit(NOW.plus(Duration.ofHours(2))));
        assertThat(world.disk.reportedPayments()).isEmpty();

        changeSet();

        assertThat(node.hasTakenOver()).isFalse();
    }

    @Test
    void aTakeoverInSlicesEndsOnlyWithItsLastPaymentHoweverLongItTakes() {
        List<Transaction> payments = world.payments(3);
        FinalityEvent slice = new FinalityEvent.TimerFired(FinalityTimer.TAKEOVER);
        node = world.restarted(new Slices(1, 1, 1, 1, 1, 1, 1));
        take(new FinalityEvent.Started());
        report(REPORTER, payments);
        changeSetWithoutSlices();

        world.tick(node, List.of(slice, world.commit(NOW.plus(Duration.ofHours(2))), slice), NOW);
        assertThat(node.hasTakenOver()).isFalse();
        assertThat(node.lockedTransactions()).hasSize(2);

        take(slice);
        assertThat(node.hasTakenOver()).isTrue();
        assertThat(node.lockedTransactions()).containsExactlyInAnyOrderElementsOf(payments);
    }

    @Test
    void statementsCountOnlyForASetThatHasBegunAndIsNotTakenOver() {
        changeSet();
        take(new FinalityEvent.Recovered(2, List.of(payment), List.of()));
        assertThat(node.adoptedSet()).isZero();

        take(new FinalityEvent.Recovered(1, List.of(unsigned(payment)), List.of()));
        take(new FinalityEvent.Recovered(1, List.of(payment), List.of()));

        assertThat(node.adoptedSet()).isOne();
        assertThat(node.lockedTransactions()).isEmpty();
    }

    @Test
    void statementsAreTakenOverInOneStep() {
        changeSet();

        assertThat(node.step(new FinalityEvent.Recovered(1, List.of(payment), List.of()), NOW))
                .contains(new FinalityEffect.Adopted(1));
    }

    @ParameterizedTest(name = "the payment arrives first: {0}")
    @ValueSource(booleans = {false, true})
    void aPaymentThatARunningTakeoverDidNotStoreCompletesNoReport(boolean arrivesFirst) {
        List<FinalityEvent> events =
                List.of(
                        new FinalityEvent.Gossiped(payment, false),
                        world.report(REPORTER, 1, List.of(payment)).getFirst());
        report(REPORTER, List.of());
        changeSetWithoutSlices();
        world.tick(node, arrivesFirst ? events : events.reversed(), NOW);
        take(new FinalityEvent.TimerFired(FinalityTimer.TAKEOVER));

        world.beginSet(4);
        take(world.commit(NOW));
        take(world.report(1, 1, false));

        assertThat(node.adoptedSet()).isOne();
    }

    @Test
    void aPaymentThatExceedsTheWritesOfATickCompletesNoReport() {
        List<Transaction> large = Stream.generate(() -> world.sweep(5_600)).limit(5).toList();
        changeSet();
        world.report(REPORTER, large).forEach(this::take);

        world.tick(
                node, large.stream().<FinalityEvent>map(next -> new FinalityEvent.Gossiped(next, false)).toList(), NOW);

        assertThat(world.disk.reportedPayments()).hasSize(4);
        assertThat(take(RESEND))
                .contains(new FinalityEffect.Ask(List.of(large.getLast().txid()), List.of(world.key(REPORTER))));
    }

    @Test
    void paymentsThatAreLockedStoredOrInABlockAreNotRequested() {
        List<Transaction> held = world.payments(3);
        world.disk.saveLocks(held.get(0), 1);
        take(world.commit(NOW, held.get(1)));
        restart();
        report(2, List.of(held.get(2)));
        resendAfter(Duration.ofMinutes(11));

        assertThat(take(world.report(REPORTER, held).getFirst())).isEmpty();
    }

    @Test
    void aReportOfASetThatIsTakenOverOrHasNotBegunIsIgnored() {
        handOver(List.of());

        assertThat(take(world.report(2, 0, List.of(payment)).getFirst())).isEmpty();
        assertThat(take(world.report(2, 2, List.of(payment)).getFirst())).isEmpty();
    }

    @ParameterizedTest(name = "it votes in the next set: {0}")
    @ValueSource(booleans = {false, true})
    void aNodeThatDidNotVoteInASetOnlyForwardsItsLocksAndOnlyAsAVoter(boolean returns) {
        world.beginSet(List.of(1, 2, 3));
        take(world.commit(NOW));
        List.of(1, 2).forEach(voter -> take(world.report(voter, 0, false)));
        world.beginSet(List.of(returns ? 0 : 4, 1, 2, 3));
        take(world.commit(NOW));
        assertThat(node.reportOf(1)).isEmpty();

        List.of(1, 2).forEach(voter -> take(world.report(voter, 1, false)));

        assertThat(node.hasTakenOver()).isTrue();
        assertThat(node.reportOf(1)).hasSize(returns ? 1 : 0);
    }

    @Test
    void theBlockThatBringsTheParentOfAWaitingPaymentDoesNotExpireIt() {
        Transaction child = world.paymentAfter(payment);
        handOver(List.of(child));

        take(world.commit(NOW.plus(Duration.ofHours(2)), payment));

        assertThat(node.lockedTransactions()).containsExactly(child);
    }

    @Test
    void aWaitingPaymentDoesNotExpireDuringTheNextTakeover() {
        Transaction child = world.paymentAfter(payment);
        handOver(List.of(child));
        world.beginSet(4);

        world.tick(
                node,
                List.of(
                        world.commit(NOW),
                        world.report(1, 1, false),
                        world.report(2, 1, List.of(child)).getFirst(),
                        world.commit(NOW.plus(Duration.ofHours(2)))),
                NOW);

        assertThat(world.disk.reportedPayments()).hasSize(1);
    }

    private void changeSetWithoutSlices() {
        world.beginSet(5);
        world.tick(node, List.of(world.commit(NOW), world.report(1, 0, false)), NOW);
    }

    private boolean maySign(int voter, boolean takenOver) {
        LockReport report = part(voter, Hash.ZERO, 0, 1, takenOver).report();
        return world.chain().signersOf(report).orElseThrow().contains(world.key(voter));
    }

    /** Finality receives reports whose signatures are verified, so any signature will do. */
    private FinalityEvent.Reported part(
            int voter, Hash whole, int part, int parts, boolean takenOver, Transaction... listed) {
        Signature any = new Signature(Bytes.of(new byte[Signature.LENGTH]));
        return new FinalityEvent.Reported(
                new LockReport(
                        0,
                        whole,
                        part,
                        parts,
                        Stream.of(listed).map(Transaction::txid).toList(),
                        world.key(voter),
                        any,
                        Optional.of(any).filter(_ -> takenOver)));
    }
}
