package io.timecoin.node.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.finality.ApprovalBatch;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.UtxoState;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.FinalityEvent;
import io.timecoin.node.finality.api.KeyState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Masternode 0 approves a payment only after it has locked its inputs, and never a conflicting one. */
class LocksTest extends ScriptedVoters {
    LocksTest() {
        super(RuleSet.THIRD);
    }

    private final Transaction payment = world.payment();
    private final Transaction conflicting = world.secondPayment();

    @Test
    void theLockIsWrittenOnceAndBeforeTheApproval() {
        gossip(payment);

        assertThat(take(APPROVE))
                .filteredOn(effect -> effect instanceof FinalityEffect.Lock || effect instanceof FinalityEffect.Approve)
                .hasExactlyElementsOfTypes(FinalityEffect.Lock.class, FinalityEffect.Approve.class);
        assertThat(resendAfter(Duration.ofSeconds(5)))
                .hasAtLeastOneElementOfType(FinalityEffect.Approve.class)
                .doesNotHaveAnyElementsOfTypes(FinalityEffect.Lock.class);
    }

    @Test
    void aLockOutlivesItsExpiredPayment() {
        assertThat(approvedAfter(payment)).containsExactly(payment.txid());
        // A quorum approves something else meanwhile, so this is no outage.
        world.approvals(world.payments(1).getFirst(), 3)
                .forEach(batch -> world.settle(node, new FinalityEvent.Approved(batch), NOW.plusSeconds(60)));
        resendAfter(Duration.ofMinutes(11));

        assertThat(node.state(payment.spends().getFirst())).containsInstanceOf(UtxoState.Locked.class);
        assertThat(node.contents().known(payment.txid()).map(MempoolView.Known::transaction)).contains(payment);
        assertThat(approvedAfter(conflicting)).isEmpty();
        assertThat(mempool()).containsExactly(conflicting);
        assertThat(holderOfInput(conflicting)).contains(payment.txid());
    }

    @Test
    void aLockOutlivesARestart() {
        assertThat(approvedAfter(payment)).containsExactly(payment.txid());

        assertThat(restart()).doesNotHaveAnyElementsOfTypes(FinalityEffect.Notify.class, FinalityEffect.Relay.class);

        assertThat(approvedAfter(conflicting)).containsExactly(payment.txid());
    }

    @Test
    void aConflictingSpendThatOthersHaveCertifiedIsFinalButNeverApproved() {
        assertThat(approvedAfter(payment)).containsExactly(payment.txid());

        show(conflicting, 0);

        assertThat(includable()).containsExactly(conflicting);
        assertThat(mempool()).containsExactly(conflicting);
        assertThat(holderOfInput(conflicting)).contains(payment.txid());
        assertThat(node.newestApprovals()).isEmpty();
    }

    @Test
    void aNodeThatMayNotApproveSignsNothingUntilItMay() {
        Transaction later = world.payments(1).getFirst();
        assertThat(approvedAfter(payment)).containsExactly(payment.txid());
        world.keyState = KeyState.caughtUp(false);

        assertThat(approvedAfter(later)).isEmpty();
        assertThat(resendAfter(Duration.ofSeconds(5))).doesNotHaveAnyElementsOfTypes(FinalityEffect.Approve.class);
        assertThat(node.newestApprovals()).isEmpty();

        world.keyState = KeyState.caughtUp(true);
        assertThat(approvedAfter()).containsExactly(later.txid());
    }

    @Test
    void aNodeThatIsNoLongerAVoterApprovesNothing() {
        world.beginSet(List.of(1, 2, 3));
        take(world.commit(NOW));
        report(1, List.of());
        report(2, List.of());

        assertThat(node.hasTakenOver()).isTrue();
        assertThat(approvedAfter(payment)).isEmpty();
    }

    @Test
    void aNewPeerHearsOnlyOfApprovalsWhoseLocksAreWritten() {
        assertThat(approvedAfter(payment)).containsExactly(payment.txid());
        gossip(world.payments(1).getFirst());

        assertThat(node.newestApprovals()).flatMap(ApprovalBatch::txids).containsExactly(payment.txid());
    }

    @Test
    void aQueuedApprovalWaitsIfANewSetMustCertifyItsParentAgain() {
        Transaction child = world.paymentAfter(payment);
        show(payment, 0);
        gossip(child);

        handOver(List.of());

        assertThat(approvedAfter()).containsExactly(payment.txid());
        assertThat(holderOfInput(child)).isEmpty();
    }

    @Test
    void manyApprovalsAreSplitIntoBatches() {
        List<Transaction> payments = world.payments(ApprovalBatch.MAX_TRANSACTIONS + 1);
        payments.forEach(this::gossip);

        assertThat(approvedAfter()).isEqualTo(payments.stream().map(Transaction::txid).toList());
    }
}
