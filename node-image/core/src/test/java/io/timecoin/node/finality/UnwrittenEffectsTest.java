package io.timecoin.node.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.finality.FinalityCertificate;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxInput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.FinalityEvent;
import io.timecoin.node.finality.api.FinalityTimer;
import io.timecoin.node.finality.api.OutputLock;
import io.timecoin.node.finality.api.ReportedPayment;
import io.timecoin.node.finality.store.BufferedStore;
import io.timecoin.node.simulated.StubSignatures;
import io.timecoin.node.step.Step;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The event loop writes once for many steps, so no decision may wait for the store to show an earlier effect. */
class UnwrittenEffectsTest {
    private static final Instant NOW = Instant.EPOCH.plusSeconds(60);
    private static final FinalityEvent TAKEOVER = new FinalityEvent.TimerFired(FinalityTimer.TAKEOVER);
    private static final FinalityEvent APPROVE = new FinalityEvent.TimerFired(FinalityTimer.APPROVE);

    private final OneApprover world = new OneApprover(RuleSet.NEWEST);
    private Finality node = world.finality;

    @Test
    void theTakeoverSeesAPaymentThatArrivesInTheTickThatCompletesTheReports() {
        underRuleSet3();
        Transaction payment = world.payment();
        Transaction conflicting = world.secondPayment();
        tick(new FinalityEvent.Submitted(0, conflicting), APPROVE);
        world.beginSet(5);
        tick(world.commit(NOW), world.report(1, 0, false));
        tick(world.report(3, List.of(payment)).getFirst());

        List<FinalityEffect> effects = tick(new FinalityEvent.Gossiped(payment, false), TAKEOVER, APPROVE);

        assertThat(node.hasTakenOver()).isTrue();
        assertThat(effects).noneMatch(approves(conflicting));
        assertThat(node.lockedTransactions()).containsExactlyInAnyOrder(payment, conflicting);
        assertThat(world.disk.reportedPayments()).isEmpty();
    }

    /** The store deletes the loser with that block. A report that lists it could never be completed. */
    @Test
    void aReportOmitsAPaymentThatLostInTheLastBlockOfItsSet() {
        underRuleSet3();
        tick(new FinalityEvent.Submitted(0, world.secondPayment()), APPROVE);
        world.beginSet(5);

        List<FinalityEffect> effects =
                tick(new FinalityEvent.Committed(OneApprover.block(NOW, List.of(world.payment()))));

        assertThat(effects)
                .filteredOn(FinalityEffect.Report.class::isInstance)
                .singleElement()
                .matches(effect -> ((FinalityEffect.Report) effect).report().txids().isEmpty());
    }

    @Test
    void everyCertificateOfATickCanBeServed() {
        List<Transaction> payments = world.payments(200);

        for (Transaction payment : payments) {
            node.step(new FinalityEvent.Submitted(0, payment), NOW);
            world.approvals(payment, 3).forEach(batch -> node.step(new FinalityEvent.Approved(batch), NOW));
        }

        assertThat(payments).allMatch(payment -> node.contents().certificate(payment.txid()).isPresent());
    }

    @Test
    void aLockCountsHoweverManyFollowInItsTick() {
        underRuleSet3();
        Transaction payment = world.payment();
        BufferedStore store = new BufferedStore(world.chain(), world.disk, stepAtNow());
        List<TxInput> many =
                IntStream.range(0, 100_000)
                        .mapToObj(i -> new TxInput(new OutPoint(payment.txid(), i), Bytes.EMPTY, 0))
                        .toList();

        store.saveLocks(payment);
        store.saveLocks(new Transaction(1, many, List.of(), 0, 0));

        assertThat(store.lock(payment.spends().getFirst()).map(OutputLock::txid)).contains(payment.txid());
    }

    @Test
    void oldLocksAndReportsReadTheSameBeforeAndAfterTheWrite() {
        underRuleSet3();
        List<Transaction> payments = world.payments(4);
        List<ReportedPayment> reported = payments.stream().map(UnwrittenEffectsTest::unchecked).toList();
        world.disk.saveLocks(payments.get(0), 1);
        world.disk.saveReported(reported.get(0));
        Step<FinalityEffect> step = stepAtNow();
        BufferedStore store = new BufferedStore(world.chain(), world.disk, step);
        Supplier<List<?>> reads =
                () ->
                        List.of(
                                store.pending().map(Transaction::txid).sorted().toList(),
                                store.reportedPayments().toList(),
                                payments.stream().map(payment -> store.reportedPayment(payment.txid())).toList(),
                                payments.stream().map(payment -> store.transaction(payment.txid())).toList(),
                                payments.stream().map(payment -> store.lock(payment.spends().getFirst())).toList());

        store.saveLocks(payments.get(0));
        store.saveLocks(payments.get(1));
        store.contest(payments.get(2).spends().getFirst());
        store.saveReported(reported.get(1));
        store.clearReported();
        store.saveReported(reported.get(2));
        store.saveReported(reported.get(3));
        store.deleteReported(reported.get(2));
        List<?> before = reads.get();
        world.store(step.end());
        store.written();

        assertThat(reads.get()).isEqualTo(before);
        assertThat(store.reportedPayments()).containsExactly(reported.get(3));
        assertThat(store.unwrittenReportedBytes()).isZero();
    }

    @Test
    void aBlockThatIsNotWrittenYetDecidesItsPayments() {
        Transaction payment = world.payment();
        BufferedStore store = new BufferedStore(world.chain(), world.disk, stepAtNow());

        store.committed(OneApprover.block(NOW, List.of(payment)));

        assertThat(store.isSpent(payment.spends().getFirst())).isTrue();
        assertThat(store.isInBlock(payment.txid())).isTrue();

        store.committed(OneApprover.block(NOW, List.of(world.secondPayment())));
        assertThat(store.isInBlock(world.secondPayment().txid())).isTrue();
    }

    @Test
    void aCertificateThatIsNotWrittenYetIsPending() {
        FinalityCertificate certificate = world.certificate(world.payment(), 0);
        BufferedStore store = new BufferedStore(world.chain(), world.disk, stepAtNow());

        store.saveCertificate(certificate);

        assertThat(store.pendingCertificate(certificate.txid())).contains(certificate);
    }

    @Test
    void aPaymentThatLostInAnUnwrittenBlockContestsNothing() {
        underRuleSet3();
        Transaction payment = world.payment();
        Transaction winner = world.payments(1).getFirst();
        world.disk.saveLocks(
                world.signed(List.of(payment.spends().getFirst(), winner.spends().getFirst()), 1, OneApprover.COIN), 1);
        world.beginSet(5);

        List<FinalityEffect> effects =
                tick(
                        new FinalityEvent.Committed(OneApprover.block(NOW, List.of(winner))),
                        new FinalityEvent.Recovered(1, List.of(payment), List.of()),
                        APPROVE);

        assertThat(effects).anyMatch(approves(payment));
    }

    @Test
    void whatTheStoreDeletesIsGoneOnceItWasWritten() {
        Transaction loser = world.secondPayment();
        tick(new FinalityEvent.Submitted(0, loser), APPROVE);

        tick(world.commit(NOW, world.payment()));

        assertThat(node.contents().known(loser.txid())).isEmpty();
    }

    @Test
    void aPaymentKeepsWaitingForItsParentThroughTwoTakeoversInOneTick() {
        underRuleSet3();
        Transaction child = world.paymentAfter(world.payment());
        world.beginSet(5);
        world.beginSet(4);

        tick(
                world.commit(NOW),
                new FinalityEvent.Recovered(1, List.of(child), List.of()),
                new FinalityEvent.Recovered(2, List.of(), List.of()));

        assertThat(world.disk.reportedPayments()).extracting(ReportedPayment::transaction).containsExactly(child);
    }

    @Test
    void aPauseCountsInItsOwnTick() {
        Transaction payment = world.payment();

        List<FinalityEffect> effects =
                tick(new FinalityEvent.Submitted(0, payment), new FinalityEvent.Paused(), APPROVE);

        assertThat(effects).doesNotHaveAnyElementsOfTypes(FinalityEffect.Claim.class, FinalityEffect.Approve.class);
    }

    @Test
    void aClosingBlockMustHoldAPaymentThatWasApprovedInItsTick() {
        Transaction payment = world.payment();
        node.step(new FinalityEvent.Submitted(0, payment), NOW);
        world.claims(payment.txid(), 3).forEach(batch -> node.step(new FinalityEvent.Approved(batch), NOW));
        assertThat(node.step(APPROVE, NOW)).anyMatch(approves(payment));

        node.step(new FinalityEvent.Paused(), NOW);

        assertThat(node.judge(world.closing()).coversDebts()).isFalse();
        assertThat(node.judge(world.closing(payment)).coversDebts()).isTrue();
    }

    @Test
    void aCoinIsFreeInTheTickOfTheClosingBlockAndItsNewClaimIsKept() {
        Transaction payment = world.payment();
        Transaction rival = world.secondPayment();
        tick(new FinalityEvent.Submitted(0, payment), APPROVE, new FinalityEvent.Gossiped(rival, false));

        tick(world.close(), new FinalityEvent.Submitted(0, rival), APPROVE);

        assertThat(world.disk.pending()).containsExactly(rival);
        assertThat(world.disk.lock(rival.spends().getFirst()).map(OutputLock::txid)).contains(rival.txid());
    }

    @ParameterizedTest(name = "with a closing block: {0}")
    @ValueSource(booleans = {false, true})
    void claimsAndDebtsReadTheSameBeforeAndAfterTheWrite(boolean closes) {
        List<Transaction> payments = world.payments(4);
        world.disk.claim(payments.get(0), 0, 1);
        world.disk.claim(payments.get(1), 0, 1);
        world.disk.saveRival(payments.get(0).txid(), Hash.ZERO);
        Step<FinalityEffect> step = stepAtNow();
        BufferedStore store = new BufferedStore(world.chain(), world.disk, step);
        Supplier<List<?>> reads =
                () ->
                        List.of(
                                store.pending().map(Transaction::txid).sorted().toList(),
                                store.pause(),
                                payments.stream().map(payment -> store.rival(payment.txid())).toList(),
                                payments.stream().map(payment -> store.transaction(payment.txid())).toList(),
                                payments.stream().map(payment -> store.lock(payment.spends().getFirst())).toList());

        store.owe(payments.get(1), Optional.empty());
        store.claim(payments.get(2));
        store.pauseForClosing();
        if (closes) {
            world.close();
            store.forgetPayments();
        }
        store.claim(payments.get(3));
        store.saveRival(payments.get(3).txid(), Hash.ZERO);
        List<?> before = reads.get();
        world.store(step.end());
        store.written();

        assertThat(reads.get()).isEqualTo(before);
        assertThat(store.pending()).containsExactlyInAnyOrderElementsOf(payments.subList(closes ? 3 : 0, 4));
    }

    private void underRuleSet3() {
        world.activate(RuleSet.THIRD);
        node = world.restarted();
    }

    private static ReportedPayment unchecked(Transaction payment) {
        PublicKey reporter = new StubSignatures().signer("reporter").publicKey();
        return new ReportedPayment(payment, reporter, ReportedPayment.UNCHECKED);
    }

    private static Step<FinalityEffect> stepAtNow() {
        Step<FinalityEffect> step = new Step<>();
        step.begin(NOW);
        return step;
    }

    private static Predicate<FinalityEffect> approves(Transaction payment) {
        return effect -> effect instanceof FinalityEffect.Approve(var batch) && batch.txids().contains(payment.txid());
    }

    private List<FinalityEffect> tick(FinalityEvent... events) {
        return world.tick(node, List.of(events), NOW);
    }
}
