package io.timecoin.node.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Repeats the tests under rule set 3, and adds those of the lock handover. */
class OldCarriedPaymentsTest extends CarriedPaymentsTest {
    @BeforeEach
    void beginUnderRuleSet3() {
        underRuleSet3();
    }

    @Test
    void aFinalPaymentIsNotApprovedOverALockAfterARestart() {
        finalOverOwnLock();

        restart();

        assertThat(holderOfInput(payment)).contains(conflicting.txid());
        assertThat(node.newestApprovals()).isEmpty();
    }

    @Test
    void aPaymentThatThePreviousSetMadeFinalOutlastsARestart() {
        changeSet();
        show(payment, 0);

        restart();

        assertThat(finalPayments()).containsExactly(payment);
    }

    @Test
    void theCertificateOfThePreviousSetAlsoCountsForAPaymentThatIsInTheMempool() {
        assertThat(approvedAfter(payment)).hasSize(1);
        changeSet();

        show(payment, 0);

        assertThat(finalPayments()).containsExactly(payment);
    }

    @Test
    void thePreviousSetsCertificateDoesNotPinTheReplayOfAConfirmedPayment() {
        take(world.commit(NOW, payment));
        changeSet();
        restart();
        gossip(payment);
        assertThat(mempool()).containsExactly(payment);

        show(payment, 0);
        resendAfter(Duration.ofHours(1));

        assertThat(mempool()).isEmpty();
    }

    @Test
    void aRepairOnARewoundChainKeepsAnOldHeadThatHasAHandoverOfThatBranch() {
        commitRewindBlock();
        world.disk.adopt(2);
        world.repairDisk(2, FinalityWorld.CHAIN);

        restart();

        assertThat(world.disk.repaired()).isPresent();
    }

    @ParameterizedTest(name = "on the old branch: {0}")
    @ValueSource(booleans = {true, false})
    void aRepairedVoterReportsAsBeforeOnceItHasItsOldHead(boolean isSameBranch) {
        assertThat(approvedAfter(payment)).hasSize(1);
        handOver(List.of());
        repairAtHeightOne();
        become(Standing.CURRENT);
        world.beginSet(4);
        assertThat(node.reportOf(1)).isEmpty();

        commit(isSameBranch ? FinalityWorld.CHAIN : Hash.ZERO);

        assertThat(node.reportOf(1))
                .flatMap(report -> report.txids())
                .isEqualTo(isSameBranch ? List.of(payment.txid()) : List.of());
        assertThat(node.reportOf(0).getFirst().takenOver().isPresent()).isEqualTo(isSameBranch);
    }

    @Test
    void aRepairedSoleVoterTakesOverFromItselfEvenWithoutItsOldHead() {
        world.beginSet(1);
        world.disk.adopt(1);
        repairAtHeightOne();
        world.lowest = 2;
        commit(FinalityWorld.CHAIN);
        become(Standing.CURRENT);

        take(RESEND);

        assertThat(node.hasTakenOver()).isTrue();
    }

    @Test
    void aTakeoverAsksAboutThePreviousSetAndInTurnAboutEveryOtherKnownOne() {
        List.of(5, 4, 5, 4).forEach(world::beginSet);
        List<FinalityEffect> asked = new ArrayList<>(restart());
        asked.addAll(take(RESEND));
        asked.addAll(take(RESEND));

        assertThat(only(FinalityEffect.AskReports.class, asked))
                .map(FinalityEffect.AskReports::set)
                .containsExactly(3L, 2L, 3L, 1L, 3L, 0L);
    }

    @Test
    void aNodeThatHasTakenOverNothingIgnoresTheCertificatesOfFormerVoters() {
        List.of(5, 4).forEach(world::beginSet);
        restart();

        show(payment, 0);

        assertThat(finalPayments()).isEmpty();
    }

    @Test
    void aFinalPaymentOfTheBackupWinsOverAReportedConflictingSpendAtTheNextChangeOfTheVoters() {
        show(payment, 0);
        world.standing = Standing.REWINDING;
        restart();
        commitRewindBlock();
        become(Standing.CURRENT);
        world.beginSet(5);
        commit(Hash.ZERO);

        world.report(1, 1, List.of()).forEach(this::take);
        Transaction child = world.paymentAfter(conflicting);
        world.report(REPORTER, 1, List.of(conflicting, child)).forEach(this::take);
        gossip(child);
        gossip(conflicting);

        assertThat(approvedAfter(conflicting)).containsExactly(payment.txid());
        assertThat(node.reportOf(1).getFirst().txids())
                .containsExactlyInAnyOrder(payment.txid(), conflicting.txid(), child.txid());
    }
}
