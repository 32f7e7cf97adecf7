package io.timecoin.node.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.finality.LockReport;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.FinalityEvent;
import io.timecoin.node.finality.api.FinalityTimer;
import io.timecoin.node.step.Slices;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What masternode 0 reports about an ended set, and which reports of others count. */
class LockReportsTest extends ScriptedVoters {
    private final Transaction payment = world.payment();

    @Test
    void aSetIsReportedOnlyOnceItHasEndedAndWithEveryLock() {
        assertThat(approvedAfter(payment)).containsExactly(payment.txid());
        assertThat(node.reportOf(0)).isEmpty();
        world.beginSet(5);

        List<FinalityEffect> effects = take(world.commit(NOW));

        assertThat(effects)
                .contains(
                        new FinalityEffect.AskReports(0),
                        new FinalityEffect.Report(node.reportOf(0).getFirst()));
        assertThat(node.reportOf(0)).flatMap(LockReport::txids).containsExactly(payment.txid());
        assertThat(node.reportOf(0).getFirst().takenOver()).isEmpty();
        assertThat(take(RESEND)).contains(new FinalityEffect.AskReports(0));
    }

    @Test
    void nothingIsApprovedBetweenTheEndOfASetAndItsTakeover() {
        changeSet();
        assertThat(approvedAfter(payment)).isEmpty();
        assertThat(node.blockedReason().orElseThrow()).endsWith("2 of 4 received");

        report(REPORTER, List.of());

        assertThat(approvedAfter()).containsExactly(payment.txid());
        assertThat(node.blockedReason()).isEmpty();
        assertThat(take(RESEND)).doesNotHaveAnyElementsOfTypes(FinalityEffect.AskReports.class);
    }

    @Test
    void aNodeThatMayHaveLostLocksNeitherReportsNorCountsItself() {
        world.mayApprove = false;
        changeSet();
        report(REPORTER, List.of());
        assertThat(node.reportOf(0)).isEmpty();
        assertThat(node.hasTakenOver()).isFalse();

        world.mayApprove = true;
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
                .contains(
                        new FinalityEffect.Ask(
                                List.of(payment.txid()), List.of(world.key(REPORTER))));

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
