package io.timecoin.node.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Fees;
import io.timecoin.node.chain.OutPoint;
import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.finality.api.FinalityEvent;
import io.timecoin.node.finality.api.ForgetList;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that masternode 0 finds its debts among old locks, of which its owner has named all that are contested. */
class ForgottenPaymentsTest extends ScriptedClaims {
    private static final FinalityEvent NAME_ALL = new FinalityEvent.Named(new ForgetList(Set.of(), Optional.of(NOW)));

    private final Transaction parent =
            world.signed(List.of(world.newCoin(OneApprover.COIN).outpoint()), 1, OneApprover.COIN / 2);
    private final Transaction child = childOf(parent);

    ForgottenPaymentsTest() {
        super(RuleSet.THIRD);
    }

    @BeforeEach
    void freeze() {
        world.nextSlot = world.nextSlot.plus(Duration.ofHours(1));
        world.disk.saveLocks(payment, 1);
        gossip(rival);
    }

    @Test
    void aRivalIsKnownAfterARestart() {
        restart();

        later(NAME_ALL);

        assertThat(node.rivalOf(payment.txid())).contains(rival.txid());
        assertThat(isCoveredBy()).isTrue();
    }

    @Test
    void noRivalIsStoredForAPaymentThatIsNotLocked() {
        gossip(parent);
        gossip(world.signed(parent.spends(), 1, Fees.DUST));
        assertThat(node.rivalOf(parent.txid())).isPresent();
        assertThat(world.disk.rival(parent.txid())).isEmpty();
    }

    @Test
    @Tag("slow")
    void moreContestedPaymentsThanAReportListsAreForgotten() {
        for (Transaction old : world.payments(140_000)) {
            world.disk.saveLocks(old, 1);
            gossip(world.signed(old.spends(), 1, Fees.DUST));
        }
        world.disk.saveLocks(parent, 1);

        scan(70);

        assertThat(node.stance(NOW).isAble()).isTrue();
        assertThat(isCoveredBy()).isFalse();
        assertThat(isCoveredBy(parent)).isTrue();
    }

    @Test
    @Tag("slow")
    void theActivationWaitsWhileTheDebtsAreTooManyToList() {
        world.payments(65_537).forEach(old -> world.disk.saveLocks(old, 1));

        scan(35);

        assertThat(node.lockStatus().unresolvedCount()).isEqualTo(65_537);
        assertThat(node.stance(NOW).isAble()).isFalse();
    }

    @Test
    void descendantsOfAForgottenPaymentMayExceedTwoBlocks() {
        lockNineLargeDescendants();

        scan(2);

        assertThat(node.stance(NOW).isAble()).isTrue();
        assertThat(isCoveredBy()).isTrue();
        assertThat(node.closingContent().orElseThrow().transactions()).isEmpty();
    }

    @Test
    void descendantsOfAPaymentThatHasLostToABlockNeedNoNames() {
        lockNineLargeDescendants();
        later(world.commit(NOW, rival));

        later(new FinalityEvent.Intended(false, true));
        later(RESEND);

        assertThat(node.stance(NOW).isAble()).isTrue();
        assertThat(isCoveredBy()).isTrue();
    }

    @Test
    void aBlockThatHoldsAForgottenPaymentMustHoldItsChild() {
        Transaction next = childOf(payment);
        world.disk.saveLocks(next, 1);

        later(NAME_ALL);

        assertThat(isCoveredBy(payment)).isFalse();
        assertThat(isCoveredBy(payment, next)).isTrue();
    }

    @Test
    void theActivationDropsAPaymentWhoseRivalIsOnlyStored() {
        restart();
        gossip(payment);
        assertThat(mempool()).containsExactly(payment);

        take(world.close());

        assertThat(mempool()).isEmpty();
    }

    @Test
    void descendantsOfADebtAreDebts() {
        Transaction grandchild = childOf(child);
        List.of(parent, child, grandchild).forEach(old -> world.disk.saveLocks(old, 1));

        later(NAME_ALL);

        assertThat(isCoveredBy(parent, child)).isFalse();
        assertThat(node.closingContent().orElseThrow().transactions()).containsExactly(parent, child, grandchild);
    }

    @Test
    void aChildStaysADebtWhenItsParentEntersABlock() {
        List.of(parent, child).forEach(old -> world.disk.saveLocks(old, 1));
        later(NAME_ALL);

        later(world.commit(NOW, parent));

        assertThat(isCoveredBy()).isFalse();
        assertThat(isCoveredBy(child)).isTrue();
    }

    @Test
    void aChildIsADebtAgainWithItsForgottenParent() {
        Transaction next = childOf(payment);
        world.disk.saveLocks(next, 1);
        later(NAME_ALL);

        later(new FinalityEvent.Certified(world.certificate(payment, 0), Optional.of(payment)));

        assertThat(isCoveredBy(payment)).isFalse();
        assertThat(isCoveredBy(payment, next)).isTrue();
    }

    @Test
    void aChildStaysADebtWhenAHandoverContestsItsCoin() {
        List.of(parent, child).forEach(old -> world.disk.saveLocks(old, 1));
        later(NAME_ALL);

        handOver(List.of(world.signed(child.spends(), 1, Fees.DUST)));

        assertThat(node.closingContent()).as("until the next scan").isEmpty();
        later(RESEND);
        assertThat(node.judge(world.closing(parent)).doubtful()).contains(child.txid());
    }

    @Test
    void aPaymentThatIsApprovedAfterTheScanIsADebtBeforeAndAfterItsWrite() {
        later(NAME_ALL);
        later(new FinalityEvent.Gossiped(parent, false));

        var unwritten = node.step(APPROVE, NOW.plus(OLD));
        assertThat(isCoveredBy()).isFalse();

        world.store(unwritten);
        node.written();
        assertThat(isCoveredBy()).isFalse();
        assertThat(isCoveredBy(parent)).isTrue();
    }

    private void lockNineLargeDescendants() {
        Transaction last = payment;
        for (int i = 0; i < 9; i++) {
            last = world.padded(Utxo.createdBy(last).getFirst(), Fees.DUST, 900_000);
            world.disk.saveLocks(last, 1);
        }
    }

    private Transaction childOf(Transaction spent) {
        return world.signed(List.of(new OutPoint(spent.txid(), 0)), 1, spent.outputs().getFirst().value() / 2);
    }

    private void scan(int ticks) {
        later(NAME_ALL);
        for (int i = 0; i < ticks; i++) {
            later(RESEND);
        }
    }

    private void later(FinalityEvent event) {
        world.settle(node, event, NOW.plus(OLD));
    }

    private boolean isCoveredBy(Transaction... held) {
        return node.judge(world.closing(held)).coversDebts();
    }
}
