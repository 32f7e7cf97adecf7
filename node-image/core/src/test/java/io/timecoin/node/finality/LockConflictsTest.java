package io.timecoin.node.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Block;
import io.timecoin.node.chain.BlockHeader;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.core.consensus.Abstention;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.FinalityEvent;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Masternode 0 takes over two payments that spend the same output. */
class LockConflictsTest extends ScriptedVoters {
    LockConflictsTest() {
        super(RuleSet.THIRD);
    }

    private final Transaction payment = world.payment();
    private final Transaction conflicting = world.secondPayment();

    @Test
    void neitherIsApprovedUntilACertificateOfTheEndedSetDecides() {
        contest();
        assertThat(approvedAfter(payment, conflicting)).isEmpty();

        show(payment, 0);

        assertThat(holderOfInput(payment)).contains(payment.txid());
        assertThat(approvedAfter()).containsExactly(payment.txid());
        assertThat(asked()).isEmpty();
    }

    @ParameterizedTest(name = "after a restart: {0}")
    @ValueSource(booleans = {false, true})
    void theirCertificatesAreRequestedFromEveryKnownVoterAgainAndAgain(boolean restarts) {
        assertThat(approvedAfter(world.payments(1).getFirst())).hasSize(1);
        contest();
        if (restarts) {
            restart();
        }

        assertThat(asked()).containsExactlyInAnyOrder(payment.txid(), conflicting.txid());
        assertThat(only(FinalityEffect.Ask.class, take(RESEND))).flatMap(FinalityEffect.Ask::from).hasSize(5);
    }

    @Test
    void aThirdSpendDoesNotWinAContestedOutput() {
        Transaction third = world.signed(payment.spends(), 1, OneApprover.COIN / 2);

        handOver(List.of(payment, conflicting, third));

        assertThat(approvedAfter(payment, conflicting, third)).isEmpty();
    }

    @Test
    void aCertificateThatCameBeforeTheTakeoverDecidesAtOnce() {
        assertThat(approvedAfter(conflicting)).containsExactly(conflicting.txid());
        changeSet();
        show(payment, 0);
        assertThat(holderOfInput(payment)).contains(conflicting.txid());

        report(REPORTER, List.of(payment));

        assertThat(approvedAfter()).containsExactly(payment.txid());
    }

    /** A full mempool refuses even a final payment; a bad signature does the same at less cost. */
    @Test
    void aReportedConflictingSpendDoesNotContestALockedFinalPaymentThatTheMempoolRefuses() {
        Transaction refused = unsigned(payment);
        world.disk.saveLocks(refused, 1);
        world.disk.certificates().put(refused.txid(), world.certificate(refused, 0));
        changeSet();

        take(new FinalityEvent.Recovered(1, List.of(conflicting), List.of()));

        assertThat(holderOfInput(refused)).contains(refused.txid());
    }

    @Test
    void aReportedConflictingSpendDoesNotLockTheInputOfAFinalPaymentOfTheMempool() {
        changeSet();
        show(payment, 0);

        report(REPORTER, List.of(conflicting));

        assertThat(node.lockedTransactions()).containsExactly(payment);
        assertThat(approvedAfter()).containsExactly(payment.txid());
    }

    @Test
    void aReportedPaymentDisplacesAConflictingSpendThatThisNodeHasNotLocked() {
        changeSet();
        gossip(conflicting);

        report(REPORTER, List.of(payment));

        assertThat(approvedAfter()).containsExactly(payment.txid());
    }

    @Test
    void theLockOfAPaymentThatLostInABlockContestsNothing() {
        Transaction winner = world.payments(1).getFirst();
        assertThat(approvedAfter(join(payment.spends().getFirst(), winner))).hasSize(1);
        take(world.commit(NOW, winner));

        handOver(List.of(payment));

        assertThat(approvedAfter()).containsExactly(payment.txid());
    }

    @Test
    void aLateCertificateTakesNoLockFromAnApprovalOfTheCurrentSet() {
        Transaction approved = world.payments(1).getFirst();
        contest();
        assertThat(approvedAfter(approved)).containsExactly(approved.txid());

        show(join(payment.spends().getFirst(), approved), 0);

        assertThat(holderOfInput(approved)).contains(approved.txid());
    }

    /** The voters of a set that is long over may have sold their keys. */
    @Test
    void aCertificateOfAnOlderSetCountsOnlyForAContestedOutput() {
        Transaction other = world.payments(1).getFirst();
        contest();
        world.beginSet(4);
        take(world.commit(NOW));
        IntStream.rangeClosed(1, 3).forEach(voter -> take(world.report(voter, 1, false)));

        show(other, 0);
        show(payment, 0);

        assertThat(world.disk.certificates()).containsOnlyKeys(payment.txid());
        assertThat(holderOfInput(payment)).contains(payment.txid());
    }

    @Test
    void formerVotersCannotSpendAFreshCoinAlongWithAContestedOne() {
        Transaction both = join(payment.spends().getFirst(), world.payments(1).getFirst());
        contest();
        world.beginSet(4);
        take(world.commit(NOW));
        IntStream.rangeClosed(1, 3).forEach(voter -> take(world.report(voter, 1, false)));

        show(both, 0);

        assertThat(world.disk.certificates()).isEmpty();
    }

    @Test
    void aCertificateInTheSurvivorsStatementsDecides() {
        changeSet();

        take(new FinalityEvent.Recovered(1, List.of(payment, conflicting), List.of(world.certificate(conflicting, 0))));

        assertThat(approvedAfter()).containsExactly(conflicting.txid());
    }

    @Test
    void aCertificateInTheStatementsReplacesTheOwnLockOfAConflictingSpend() {
        assertThat(approvedAfter(payment)).containsExactly(payment.txid());
        changeSet();

        List<FinalityEffect> effects =
                take(new FinalityEvent.Recovered(1, List.of(conflicting), List.of(world.certificate(conflicting, 0))));

        assertThat(holderOfInput(conflicting)).contains(conflicting.txid());
        assertThat(effects).doesNotHaveAnyElementsOfTypes(FinalityEffect.LateConflict.class);
    }

    @Test
    void aContestedPaymentThatOthersCertifyIsNotApprovedAfterARestart() {
        contest();
        show(payment, 1);

        restart();

        assertThat(includable()).containsExactly(payment);
        assertThat(node.newestApprovals()).isEmpty();
    }

    /**
     * A forwarded report also lists what others have locked in the current set, and what a late check could not lock.
     */
    @ParameterizedTest(name = "certificate of set {0}, before the reports: {1}")
    @CsvSource({"1, true", "0, true", "0, false"})
    void aTakeoverThatARepairRepeatsReplacesNoLock(long set, boolean isEarly) {
        handOver(List.of());
        assertThat(approvedAfter(conflicting)).containsExactly(conflicting.txid());
        repair();
        if (isEarly) {
            show(payment, set);
        }

        report(1, List.of());
        report(REPORTER, List.of(payment));
        show(payment, set);

        assertThat(node.hasTakenOver()).isTrue();
        assertThat(holderOfInput(payment)).contains(conflicting.txid());
        assertThat(approvedAfter(payment)).doesNotContain(payment.txid());
    }

    @Test
    void theLockOfAPaymentThatLostInABlockOutlastsARepairAndEndsWithTheSet() {
        Transaction winner = world.payments(1).getFirst();
        handOver(List.of());
        assertThat(approvedAfter(join(payment.spends().getFirst(), winner))).hasSize(1);
        take(world.commit(NOW, winner));
        repair();
        report(1, List.of());
        report(REPORTER, List.of(payment));
        assertThat(approvedAfter(payment)).isEmpty();

        world.beginSet(4);
        take(world.commit(NOW));
        IntStream.rangeClosed(1, 3).forEach(voter -> take(world.report(voter, 1, false)));

        assertThat(approvedAfter(payment)).containsExactly(payment.txid());
    }

    /**
     * The block in which it lost has deleted the payment, but not its other lock, and the repair has undone that block.
     */
    @Test
    void aReportedPaymentThatStillHoldsALockCountsAsApproved() {
        Transaction winner = world.payments(1).getFirst();
        Transaction loser = join(payment.spends().getFirst(), winner);
        handOver(List.of());
        assertThat(approvedAfter(loser)).containsExactly(loser.txid());
        world.disk.commit(OneApprover.block(NOW, List.of(winner)));
        repair();

        report(1, List.of(loser));
        report(REPORTER, List.of(payment, conflicting, world.signed(payment.spends(), 1, OneApprover.COIN / 2)));

        assertThat(holderOfInput(payment)).contains(loser.txid());
    }

    @Test
    void aRepeatedTakeoverLogsNoConflictingSpendOfTheCurrentSet() {
        handOver(List.of());
        assertThat(approvedAfter(conflicting)).containsExactly(conflicting.txid());
        repair();
        report(1, List.of());
        gossip(payment);
        world.report(REPORTER, List.of(payment)).forEach(this::take);

        assertThat(gossip(payment))
                .contains(new FinalityEffect.Adopted(1))
                .doesNotHaveAnyElementsOfTypes(FinalityEffect.LateConflict.class);
        assertThat(restart()).doesNotHaveAnyElementsOfTypes(FinalityEffect.LateConflict.class);
    }

    @Test
    void aStoreThatWasNeverRepairedEndsNoRepair() {
        world.beginSet(5);

        assertThat(take(committedAt(8))).doesNotContain(new FinalityEffect.RepairEnded());
    }

    /** The dropped branch had reached set 1, and the other one does only above the old head. */
    @ParameterizedTest(name = "set 1 begins at height {0}")
    @ValueSource(longs = {7, 8})
    void aSetThatBeginsAboveTheOldHeadEndsTheRepair(long height) {
        assertThat(approvedAfter(conflicting)).containsExactly(conflicting.txid());
        world.disk.adopt(1);
        world.disk.abstain(Abstention.afterRepair(0, 7));
        repair();
        world.beginSet(5);
        take(committedAt(height));
        show(payment, 0);

        report(1, List.of());
        report(REPORTER, List.of(payment));

        assertThat(holderOfInput(payment)).contains((height > 7 ? payment : conflicting).txid());
        assertThat(world.disk.adoptedBeforeRepair()).isEqualTo(height > 7 ? 0 : 1);
    }

    @Test
    void aForwardedReportListsAPaymentThatTheNewSetCertifiedDuringTheTakeover() {
        changeSet();
        show(payment, 1);

        report(REPORTER, List.of(payment));

        assertThat(node.reportOf(0).getFirst().txids()).containsExactly(payment.txid());
    }

    private static FinalityEvent committedAt(long height) {
        BlockHeader header = new BlockHeader(1, height, Hash.ZERO, Hash.ZERO, 0, 0);
        return new FinalityEvent.Committed(
                new Block(header, OneApprover.block(NOW, List.of()).transactions(), List.of()));
    }

    /** The chain lacks the old head, so the takeover is repeated. */
    private void repair() {
        world.repairDisk(0, Hash.ZERO);
        restart();
    }

    private void contest() {
        assertThat(approvedAfter(conflicting)).containsExactly(conflicting.txid());
        handOver(List.of(payment));
    }

    private List<Hash> asked() {
        return only(FinalityEffect.Ask.class, take(RESEND)).stream().flatMap(ask -> ask.txids().stream()).toList();
    }
}
