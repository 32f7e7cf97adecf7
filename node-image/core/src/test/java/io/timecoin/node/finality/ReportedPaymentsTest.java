package io.timecoin.node.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.finality.LockReport;
import io.timecoin.node.chain.Bincode;
import io.timecoin.node.chain.BlockRules;
import io.timecoin.node.chain.Fees;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.finality.api.Capacity;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.FinalityEvent;
import io.timecoin.node.finality.api.FinalityTimer;
import io.timecoin.node.finality.api.ReportedPayment;
import io.timecoin.node.simulated.StubSignatures;
import io.timecoin.node.step.Slices;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which payments masternode 0 locks when masternode 3, honest or not, reports them. */
class ReportedPaymentsTest extends ScriptedVoters {
    ReportedPaymentsTest() {
        super(RuleSet.FIRST);
    }

    @Test
    void aForgedSpendOfAFutureCoinDoesNotFreezeIt() {
        Transaction parent = world.payment();
        Transaction honest = world.paymentAfter(parent);
        handOver(List.of(world.forged(honest)));

        take(world.commit(NOW, parent));

        assertThat(approvedAfter(honest)).containsExactly(honest.txid());
        assertThat(world.disk.reportedPayments()).isEmpty();
    }

    @Test
    void aRefusedPaymentAndItsChildFreezeNothing() {
        Transaction honest = world.payment();
        Transaction other = world.payments(1).getFirst();
        Transaction cheap = world.signed(honest.spends(), 1, OneApprover.COIN - 1);
        handOver(List.of(cheap, join(new OutPoint(cheap.txid(), 0), other)));

        assertThat(approvedAfter(honest, other)).containsExactly(honest.txid(), other.txid());
    }

    @Test
    void anOldLoserDoesNotFreezeItsOtherInputOnAPrunedNode() {
        Transaction winner = world.payment();
        Transaction other = world.payments(1).getFirst();
        take(world.commit(NOW, winner));
        world.disk.clearBlocks();
        handOver(List.of(join(winner.spends().getFirst(), other)));

        assertThat(approvedAfter(other)).containsExactly(other.txid());
    }

    @Test
    void aForgedOrphanOfAnyPeerDoesNotBlockTheCoinThatItNames() {
        Transaction honest = world.payment();
        Transaction orphan = world.forged(join(invented(0, 1).spends().getFirst(), honest));
        take(new FinalityEvent.Gossiped(orphan, false));

        assertThat(approvedAfter(honest)).containsExactly(honest.txid());
        assertThat(node.size().transactions()).isOne();
    }

    @ParameterizedTest(name = "with a restart: {0}")
    @ValueSource(booleans = {false, true})
    void aLaggingVoterLocksAReportedPaymentWhenTheBlockWithItsParentComes(boolean restarts) {
        Transaction parent = world.payment();
        Transaction conflicting = world.payments(1).getFirst();
        Transaction reported = join(new OutPoint(parent.txid(), 0), conflicting);
        handOver(List.of(reported));

        FinalityEvent block = world.commit(NOW, parent);
        if (restarts) {
            node = world.restarted();
        }
        take(restarts ? new FinalityEvent.Started() : block);

        assertThat(approvedAfter(conflicting)).containsExactly(reported.txid());
    }

    @Test
    void noSpendOfANewlyFinalCoinIsApprovedBeforeTheReportedOneIsChecked() {
        Transaction parent = world.payment();
        Transaction reported = world.paymentAfter(parent);
        Transaction conflicting = world.signed(reported.spends(), 1, OneApprover.COIN / 2);
        handOver(List.of(reported));
        take(new FinalityEvent.Gossiped(parent, false));
        take(new FinalityEvent.Gossiped(conflicting, false));

        world.approvals(parent, 4).forEach(batch -> world.store(node.step(new FinalityEvent.Approved(batch), NOW)));

        assertThat(node.step(new FinalityEvent.TimerFired(FinalityTimer.APPROVE), NOW))
                .noneMatch(FinalityEffect.Approve.class::isInstance);
        take(new FinalityEvent.TimerFired(FinalityTimer.TAKEOVER));
        assertThat(approvedAfter()).containsExactly(reported.txid());
    }

    @Test
    void aLateCheckNeverReplacesAnApprovalOfTheCurrentSet() {
        Transaction parent = world.payment();
        Transaction approved = world.payments(1).getFirst();
        Transaction reported = join(new OutPoint(parent.txid(), 0), approved);
        handOver(List.of(reported));
        assertThat(approvedAfter(approved)).containsExactly(approved.txid());

        take(world.commit(NOW, parent));

        assertThat(approvedAfter(reported, world.paymentAfter(parent))).isEmpty();
        assertThat(world.disk.lock(approved.spends().getFirst()).orElseThrow().txid()).isEqualTo(approved.txid());
    }

    @Test
    void aPaymentThatAnEarlierReleaseLeftUncheckedIsLockedBeforeTheFirstApproval() {
        leaveUnchecked(world.payment());

        List<FinalityEffect> first =
                world.tick(
                        node,
                        List.of(
                                new FinalityEvent.Started(),
                                new FinalityEvent.Submitted(0, world.secondPayment()),
                                new FinalityEvent.TimerFired(FinalityTimer.APPROVE)),
                        NOW);
        take(new FinalityEvent.TimerFired(FinalityTimer.TAKEOVER));

        assertThat(first).noneMatch(FinalityEffect.Approve.class::isInstance);
        assertThat(approvedAfter()).containsExactly(world.payment().txid());
        assertThat(world.disk.reportedPayments()).isEmpty();
    }

    @Test
    void anUncheckedPaymentReplacesNoLockAndIsLoggedWithTheConflictingSpend() {
        Transaction payment = world.payment();
        Transaction conflicting = world.secondPayment();
        world.disk.saveLocks(conflicting, 1);
        leaveUnchecked(payment);

        List<FinalityEffect> effects = take(new FinalityEvent.Started());

        assertThat(effects).containsOnlyOnce(new FinalityEffect.LateConflict(payment.txid(), conflicting.txid()));
        assertThat(world.disk.lock(payment.spends().getFirst()).orElseThrow().txid()).isEqualTo(conflicting.txid());
        assertThat(approvedAfter(payment)).doesNotContain(payment.txid());
    }

    @Test
    void aPaymentThatALateCheckCannotLockIsLeftForTheNextTakeover() {
        Transaction parent = world.payment();
        Transaction approved = world.payments(1).getFirst();
        Transaction reported = join(new OutPoint(parent.txid(), 0), approved);
        handOver(List.of(reported));
        assertThat(approvedAfter(approved)).containsExactly(approved.txid());
        take(world.commit(NOW, parent));

        world.beginSet(4);
        take(world.commit(NOW));
        IntStream.rangeClosed(1, 3).forEach(voter -> take(world.report(voter, 1, false)));

        assertThat(node.hasTakenOver()).isTrue();
        assertThat(node.lockedTransactions()).containsExactlyInAnyOrder(reported, approved);
    }

    @Test
    void ofTwoUncheckedConflictingSpendsNeitherIsApproved() {
        leaveUnchecked(world.payment(), world.secondPayment());

        take(new FinalityEvent.Started());

        assertThat(approvedAfter()).isEmpty();
    }

    @Test
    void ofTwoConflictingSpendsThatWaitForTheSameParentNeitherIsApproved() {
        Transaction parent = world.payment();
        Transaction child = world.paymentAfter(parent);
        handOver(List.of(child, world.signed(child.spends(), 1, OneApprover.COIN / 2)));

        take(world.commit(NOW, parent));

        assertThat(approvedAfter()).isEmpty();
    }

    @Test
    void aLockOfOneLateCheckIsNotReplacedByTheNext() {
        Transaction parent = world.payments(1).getFirst();
        Transaction approved = world.payment();
        Transaction reported = join(new OutPoint(parent.txid(), 0), approved);
        leaveUnchecked(approved, reported);
        take(new FinalityEvent.Started());
        assertThat(approvedAfter()).containsExactly(approved.txid());

        take(world.commit(NOW, parent));

        assertThat(world.disk.lock(approved.spends().getFirst()).orElseThrow().txid()).isEqualTo(approved.txid());
    }

    @Test
    void aVoterCannotProlongTheCheckAtTheStartWithFurtherPayments() {
        Transaction junk = invented(0, 1);
        leaveUnchecked(world.payment());
        LockReport report =
                LockReport.sign(
                                FinalityWorld.CHAIN,
                                1,
                                List.of(junk.txid()),
                                false,
                                new StubSignatures().signer("approver 3"))
                        .getFirst();

        world.tick(
                node,
                List.of(
                        new FinalityEvent.Started(),
                        new FinalityEvent.Reported(report),
                        new FinalityEvent.Gossiped(junk, false)),
                NOW);

        assertThat(world.disk.reportedPayment(junk.txid())).isEmpty();
    }

    @Test
    void aChainIsLockedWholeAlthoughTheMempoolRefusesIt() {
        node =
                world.restarted(
                        Slices.DEFAULT,
                        new Capacity(BlockRules.MAX_BLOCK_BYTES, BlockRules.MAX_BLOCK_BYTES, 100, 1_000_000));
        List<Transaction> chain = Stream.iterate(world.payment(), world::paymentAfter).limit(300).toList();

        handOver(chain);

        assertThat(node.size().transactions()).isLessThan(chain.size());
        assertThat(node.lockedTransactions()).containsExactlyInAnyOrderElementsOf(chain);
    }

    @Test
    void aPaymentThatLeavesTheMempoolAfterItWasReportedIsStillLocked() {
        Transaction payment = world.payment();
        take(new FinalityEvent.Gossiped(payment, false));
        world.report(REPORTER, List.of(payment)).forEach(this::take);
        node.step(new FinalityEvent.TimerFired(FinalityTimer.RESEND), NOW.plusSeconds(601));
        assertThat(node.size().transactions()).isZero();

        changeSet();

        assertThat(node.hasTakenOver()).isTrue();
        assertThat(node.lockedTransactions()).containsExactly(payment);
    }

    @Test
    void inventedSpendsAreDeletedOnceTheChainHasPassedTheTakeoverByAnHourEvenIfItsBlocksCameEarly() {
        take(new FinalityEvent.Started());
        handOver(List.of(invented(0, 1)));

        Instant twoSlotsAhead = NOW.plus(world.blockInterval.multipliedBy(2));
        take(world.commit(twoSlotsAhead.plus(Duration.ofMinutes(59))));
        assertThat(world.disk.reportedPayments()).hasSize(1);
        take(world.commit(twoSlotsAhead.plus(Duration.ofMinutes(61))));

        assertThat(world.disk.reportedPayments()).isEmpty();
    }

    @Test
    @Tag("slow")
    void aReportBeyondItsDiskQuotaNeverCountsAndHoldsUpNoOther() {
        world.disk.setFreeBytes(500_000_000);
        changeSet();

        report(REPORTER, IntStream.range(0, 80).mapToObj(i -> invented(i, 17_000)).toList());

        assertThat(node.hasTakenOver()).isFalse();
        assertThat(reportedBytes()).isBetween(60_000_000L, 64_000_000L);
        report(2, List.of(world.payment()));
        assertThat(node.hasTakenOver()).isTrue();
        assertThat(node.lockedTransactions()).containsExactly(world.payment());
    }

    @Test
    @Tag("slow")
    void aHandoverThatWaitsForMoreThanTheLeastQuotaUsesAShareOfTheFreeDisk() {
        List<Transaction> large = IntStream.range(0, 75).mapToObj(i -> invented(i, 17_000)).toList();
        world.disk.setFreeBytes(660_000_000);
        report(REPORTER, large);
        assertThat(reportedBytes()).as("before the set has ended").isBetween(63_000_000L, 64_000_000L);

        changeSet();
        large.forEach(this::gossip);
        assertThat(reportedBytes()).isBetween(65_000_000L, 66_000_000L);
        assertThat(node.hasTakenOver()).isFalse();

        world.disk.setFreeBytes(700_000_000);
        large.forEach(this::gossip);
        assertThat(node.hasTakenOver()).isTrue();
    }

    private long reportedBytes() {
        return world.disk.reportedPayments().map(ReportedPayment::transaction).mapToLong(Bincode::size).sum();
    }

    /** One test, because taking over the largest report is slow. */
    @Test
    @Tag("slow")
    void theLargestReportCompletesButNoTruncatedCopyAndAVoterWithMoreLocksReportsItsOwn() {
        Transaction own = world.payment();
        assertThat(approvedAfter(own)).containsExactly(own.txid());
        List<Transaction> largest = world.payments(LockReport.MAX_REPORTED);
        changeSet();

        int copies = 0;
        while (!node.hasTakenOver() && copies++ < 20) {
            assertThat(world.disk.pending()).containsExactly(own);
            report(REPORTER, largest);
        }

        assertThat(copies).isBetween(2, 20);
        assertThat(node.hasTakenOver()).isTrue();
        assertThat(node.lockedPayments(NOW)).isEqualTo(largest.size() + 1);
        assertThat(node.reportOf(0))
                .singleElement()
                .satisfies(report -> {
                    assertThat(report.txids()).containsExactly(own.txid());
                    assertThat(report.takenOver()).isEmpty();
                });
        assertThat(world.restarted().reportOf(0)).isEmpty();

        take(world.commit(NOW, own));

        assertThat(world.disk.pending().count()).isEqualTo(largest.size());
        assertThat(node.reportOf(0)).hasSize(LockReport.MAX_PARTS);
    }

    @Test
    void aReportedPaymentThatOnlyALaterRuleSetAcceptsIsLockedAtItsActivation() {
        Transaction toItself = world.signed(world.payment().spends(), 1, OneApprover.COIN - Fees.MINIMUM);
        handOver(List.of(toItself));
        assertThat(holderOfInput(toItself)).isEmpty();

        world.activate(RuleSet.SECOND);
        take(world.commit(NOW));

        assertThat(approvedAfter(world.secondPayment())).containsExactly(toItself.txid());
    }

    @Test
    void aReportedSpendOfAnOutputThatItsParentLacksIsDiscarded() {
        Transaction parent = world.payment();
        List<Transaction> spends =
                Stream.of(-1, 1)
                        .map(vout -> world.signed(List.of(new OutPoint(parent.txid(), vout)), 1, Fees.DUST))
                        .toList();
        handOver(spends);

        show(parent, 1);

        assertThat(node.lockedTransactions()).containsExactly(parent);
        assertThat(world.disk.reportedPayments()).isEmpty();
    }

    @Test
    void aReportedSpendOfAPaymentThatIsNeitherLockedNorFinalLocksNothing() {
        Transaction parent = world.payment();
        changeSet();
        gossip(parent);

        report(REPORTER, List.of(world.paymentAfter(parent)));

        assertThat(node.lockedTransactions()).isEmpty();
    }

    @Test
    void aReportedPaymentThatArrivesWithItsCertificateIsLocked() {
        changeSet();
        world.report(REPORTER, List.of(world.payment())).forEach(this::take);

        show(world.payment(), 0);

        assertThat(node.lockedTransactions()).containsExactly(world.payment());
    }

    @Test
    void aReportedPaymentThatHasExpiredHereIsApprovedAgainFromItsLock() {
        Transaction payment = world.payment();
        assertThat(approvedAfter(payment)).containsExactly(payment.txid());
        resendAfter(Duration.ofMinutes(11));

        handOver(List.of(payment));

        assertThat(approvedAfter()).containsExactly(payment.txid());
    }

    @Test
    void aReportedPaymentThatLostInABlockLocksNothingAndIsDeleted() {
        Transaction winner = world.payments(1).getFirst();
        take(world.commit(NOW, winner));

        handOver(List.of(winner, join(world.payment().spends().getFirst(), winner)));

        assertThat(node.lockedTransactions()).isEmpty();
        assertThat(world.disk.reportedPayments()).isEmpty();
    }

    @Test
    void aReportedPaymentThatWasInTheMempoolWithoutALockIsLocked() {
        gossip(world.payment());

        handOver(List.of(world.payment()));

        assertThat(holderOfInput(world.payment())).contains(world.payment().txid());
    }

    @Test
    void aPaymentKeepsWaitingForItsParentThroughARestart() {
        Transaction parent = world.payment();
        Transaction reported = join(new OutPoint(parent.txid(), 0), world.payments(1).getFirst());
        handOver(List.of(reported));

        restart();
        take(world.commit(NOW, parent));

        assertThat(node.lockedTransactions()).containsExactly(reported);
    }

    @Test
    void aPaymentThatWaitsForAParentIsTakenOverOnceThisNodeHasLockedThatParent() {
        Transaction parent = world.payment();
        Transaction conflicting = world.payments(1).getFirst();
        Transaction reported = join(new OutPoint(parent.txid(), 0), conflicting);
        report(REPORTER, List.of(reported));
        restart();
        assertThat(world.disk.reportedPayments().map(ReportedPayment::awaited)).containsExactly(parent.txid());
        assertThat(approvedAfter(parent)).containsExactly(parent.txid());

        handOver(List.of(parent, reported));

        assertThat(holderOfInput(conflicting)).contains(reported.txid());
        assertThat(approvedAfter(conflicting)).doesNotContain(conflicting.txid());
    }

    @Test
    void aPaymentThatWaitsForAnOwnLockWithAFinalConflictFreezesNothing() {
        Transaction loser = world.payment();
        Transaction other = world.payments(1).getFirst();
        report(REPORTER, List.of(join(new OutPoint(loser.txid(), 0), other)));
        restart();
        assertThat(approvedAfter(loser)).containsExactly(loser.txid());
        show(world.secondPayment(), 0);

        handOver(List.of());

        assertThat(holderOfInput(other)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anUncheckedPaymentThatWasLockedSinceKeepsItsLockWhicheverIsCheckedFirst(int index) {
        Transaction[] conflicts = {world.payment(), world.secondPayment()};
        world.disk.saveLocks(conflicts[index], 1);
        leaveUnchecked(conflicts);

        take(new FinalityEvent.Started());

        assertThat(holderOfInput(conflicts[index])).contains(conflicts[index].txid());
    }

    @Test
    void twoUncheckedConflictingSpendsContestTheirOutputAlsoInDifferentSlices() {
        leaveUnchecked(world.payment(), world.secondPayment());
        node = world.restarted(new Slices(1, 1, 1, 1, 1, 1, 1));

        take(new FinalityEvent.Started());

        assertThat(approvedAfter()).isEmpty();
    }

    /** Prepares a process whose store has completed the handover without checking the payments, as 1.2.0 could. */
    private void leaveUnchecked(Transaction... payments) {
        PublicKey reporter = new StubSignatures().signer("reporter").publicKey();
        world.beginSet(5);
        world.disk.adopt(1);
        for (Transaction payment : payments) {
            world.disk.saveReported(new ReportedPayment(payment, reporter, ReportedPayment.UNCHECKED));
        }
        node = world.restarted();
    }
}
