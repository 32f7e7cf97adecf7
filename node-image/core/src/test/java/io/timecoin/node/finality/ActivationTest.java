package io.timecoin.node.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.finality.api.Capacity;
import io.timecoin.node.finality.api.FinalityEffect;
import io.timecoin.node.finality.api.FinalityEvent;
import io.timecoin.node.finality.api.ForgetList;
import io.timecoin.node.finality.closing.ClosingContent;
import io.timecoin.node.status.LockStatus;
import io.timecoin.node.step.Slices;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests how masternode 0 takes its locks of rule set 3 into the block that activates rule set 4. */
class ActivationTest extends ScriptedClaims {
    ActivationTest() {
        super(RuleSet.THIRD);
    }

    @Test
    void aLockCountsAsAnApproval() {
        sign(payment);

        assertThat(supportsClosing()).isFalse();
        assertThat(supportsClosing(payment)).isTrue();
        assertThat(node.closingContent().orElseThrow().transactions()).containsExactly(payment);
    }

    @Test
    void theActivationWaitsForTheHandoverAndForWhatItTakesOver() {
        restart();
        changeSet();
        assertThat(node.stance(NOW).isAble()).isFalse();

        report(REPORTER, List.of(payment));

        assertThat(node.stance(NOW).isAble()).isTrue();
        assertThat(supportsClosing()).isFalse();
    }

    @Test
    void aContestedPaymentKeepsItWaitingAndIsListed() {
        freeze();

        tickAfter(OLD);

        assertThat(node.stance(NOW).isAble()).isFalse();
        assertThat(node.lockStatus().unresolved())
                .containsExactly(new LockStatus.Unresolved(payment.txid().toHex(), true, NOW));
    }

    @Test
    void anOldContestedPaymentIsForgottenOnceItIsNamed() {
        freeze();
        tickAfter(OLD);

        name(payment, OLD);

        assertThat(node.stance(NOW).isAble()).isTrue();
        assertThat(node.lockStatus().unresolvedCount()).isZero();
        assertThat(node.judge(world.closing()).coversDebts()).isTrue();
        take(world.close());
        assertThat(claims(sign(rival))).containsExactly(rival.txid());
    }

    @Test
    void aTimeNamesThePaymentsThatWereLockedBeforeIt() {
        freeze();

        for (Instant before : List.of(NOW, NOW.plusSeconds(1))) {
            world.settle(node, new FinalityEvent.Named(new ForgetList(Set.of(), Optional.of(before))), NOW.plus(OLD));

            assertThat(node.judge(world.closing()).coversDebts()).isEqualTo(before.isAfter(NOW));
        }
    }

    @Test
    void aForgottenPaymentIsADebtAgainOnceItsCertificateTurnsUp() {
        freeze();
        world.nextSlot = world.nextSlot.plus(Duration.ofHours(1));
        restart();
        gossip(rival);
        name(payment, OLD);
        assertThat(node.judge(world.closing()).coversDebts()).isTrue();

        show(payment, 0);

        assertThat(node.judge(world.closing()).coversDebts()).isFalse();
    }

    @Test
    void aNamedPaymentInFlightIsNotForgotten() {
        freeze();

        name(payment, Duration.ofSeconds(1));

        assertThat(node.judge(world.closing()).coversDebts()).isFalse();
    }

    @Test
    void aNamedPaymentWithoutARivalIsNotForgotten() {
        sign(payment);

        name(payment, OLD);

        assertThat(node.judge(world.closing()).coversDebts()).isFalse();
    }

    @Test
    void aNamedPaymentWithACertificateIsNotForgotten() {
        freeze();
        approveAtOthers(payment, 2);

        name(payment, OLD);

        assertThat(node.judge(world.closing()).coversDebts()).isFalse();
    }

    @Test
    void anUnnamedPaymentIsNotForgotten() {
        freeze();

        name(rival, OLD);

        assertThat(node.judge(world.closing()).coversDebts()).isFalse();
    }

    @Test
    void aLockWithACertifiedRivalIsNoDebt() {
        sign(payment);
        show(rival, 0);

        assertThat(supportsClosing(rival)).isTrue();
    }

    @Test
    void oldLocksAreResentOnceEnoughVotersHaveSignalled() {
        sign(payment);
        world.nextSlot = world.nextSlot.plus(Duration.ofHours(1));
        restart();
        assertThat(tickAfter(OLD)).doesNotContain(new FinalityEffect.Relay(payment));

        take(new FinalityEvent.Intended(false, true));

        assertThat(tickAfter(OLD.plusSeconds(2))).contains(new FinalityEffect.Relay(payment));
        assertThat(approvals(flush())).contains(payment.txid());
    }

    @Test
    void anOldLockIsResentAlthoughTheMempoolIsFull() {
        sign(payment);
        world.nextSlot = world.nextSlot.plus(Duration.ofHours(1));
        Capacity real = Capacity.DEFAULT;
        node =
                world.restarted(
                        Slices.DEFAULT,
                        new Capacity(real.minBlockBytes(), real.maxBlockBytes(), 2, real.mempoolBytes()));
        take(new FinalityEvent.Started());
        world.payments(2).forEach(this::gossip);

        take(new FinalityEvent.Intended(false, true));

        assertThat(tickAfter(Duration.ofSeconds(2))).contains(new FinalityEffect.Relay(payment));
        assertThat(mempool()).doesNotContain(payment);
    }

    @Test
    void noOldLockIsResentWhileTheActivationIsBeingDecided() {
        world.disk.saveLocks(payment, 1);
        gossip(rival);
        take(new FinalityEvent.Intended(false, true));
        tickAfter(Duration.ofSeconds(2));
        assertThat(tickAfter(Duration.ofSeconds(20))).contains(new FinalityEffect.Relay(payment));

        take(new FinalityEvent.Paused());
        tickAfter(Duration.ofSeconds(40));

        assertThat(tickAfter(Duration.ofSeconds(60))).doesNotHaveAnyElementsOfTypes(FinalityEffect.Relay.class);
    }

    @Test
    void oldLocksTakeTurnsInATenthOfTheMempool() {
        List<Transaction> old = world.payments(5_001);
        old.forEach(locked -> world.disk.saveLocks(locked, 1));
        old.forEach(this::gossip);
        gossip(payment);

        tickAfter(Duration.ofSeconds(2));

        assertThat(node.size().transactions()).isEqualTo(5_001);
        assertThat(node.contents().pending(old.getFirst().txid())).isEmpty();
        assertThat(node.contents().pending(payment.txid())).isPresent();
    }

    @Test
    void largeOldLocksTakeATenthOfTheMempoolsBytes() {
        for (int i = 0; i < 3; i++) {
            Transaction large = world.padded(world.newCoin(OneApprover.COIN), OneApprover.COIN / 2, 900_000);
            world.disk.saveLocks(large, 1);
            gossip(large);
        }

        tickAfter(Duration.ofSeconds(2));

        assertThat(node.size().transactions()).isEqualTo(2);
    }

    @Test
    void aResentLockLeavesTheMempoolSoonOnceItsRivalIsKnown() {
        world.disk.saveLocks(payment, 1);
        take(new FinalityEvent.Intended(false, true));
        tickAfter(Duration.ofSeconds(2));
        assertThat(mempool()).containsExactly(payment);
        gossip(rival);

        assertThat(tickAfter(Duration.ofSeconds(20))).contains(new FinalityEffect.Relay(payment));
        tickAfter(Duration.ofSeconds(40));

        assertThat(mempool()).isEmpty();
    }

    @Test
    void moreDebtsThanTwoBlocksHoldAreNotLoaded() {
        for (int i = 0; i < 9; i++) {
            world.disk.saveLocks(world.padded(world.newCoin(OneApprover.COIN), OneApprover.COIN / 2, 900_000), 1);
        }

        assertThat(node.judge(world.closing())).isEqualTo(new ClosingContent.Judgement(false, List.of()));
    }

    @Test
    void aPaymentIsADebtAgainOnceItsNameIsWithdrawn() {
        world.disk.saveLocks(payment, 1);
        gossip(rival);
        name(payment, OLD);
        assertThat(node.judge(world.closing()).coversDebts()).isTrue();

        world.settle(node, new FinalityEvent.Named(ForgetList.NONE), NOW.plus(OLD));

        assertThat(node.judge(world.closing()).coversDebts()).isFalse();
        assertThat(node.stance(NOW).isAble()).isFalse();
    }

    @Test
    void aLockThatAClientResendsDuringTheActivationKeepsItsAge() {
        world.disk.saveLocks(payment, 1);
        take(new FinalityEvent.Intended(false, true));

        assertThat(approvedAfter(payment)).contains(payment.txid());

        assertThat(world.disk.lock(payment.spends().getFirst()).orElseThrow().lockedAt()).isEqualTo(1);
    }

    /** The others may be resending already, for example while this voter has just restarted. */
    @Test
    void aLockThatAnotherVoterResendsKeepsItsAge() {
        world.disk.saveLocks(payment, 1);

        assertThat(approvals(sign(payment))).contains(payment.txid());

        assertThat(world.disk.lock(payment.spends().getFirst()).orElseThrow().lockedAt()).isEqualTo(1);
    }

    @Test
    void manyOldLocksAreReadInSlicesAndTheActivationWaitsForTheLast() {
        world.payments(2_001).forEach(old -> world.disk.saveLocks(old, 0));

        node = world.restarted();
        world.settle(node, new FinalityEvent.Started(), NOW.plus(OLD));
        assertThat(node.stance(NOW).isAble()).isFalse();

        tickAfter(OLD);
        assertThat(node.stance(NOW).isAble()).isTrue();
        assertThat(node.lockStatus().unresolvedCount()).isEqualTo(2_001);
        assertThat(node.lockStatus().unresolved()).hasSize(LockStatus.LISTED);
    }

    @Test
    void afterTheActivationNoLockIsHandedOver() {
        sign(payment);

        List<FinalityEffect> effects = take(world.close(payment));

        assertThat(effects).doesNotHaveAnyElementsOfTypes(FinalityEffect.Report.class, FinalityEffect.AskReports.class);
        assertThat(node.obstacles()).isEmpty();
        assertThat(node.reportOf(0)).isEmpty();
    }

    private void freeze() {
        sign(payment);
        gossip(rival);
    }

    private void name(Transaction forgotten, Duration after) {
        world.settle(
                node,
                new FinalityEvent.Named(new ForgetList(Set.of(forgotten.txid()), Optional.empty())),
                NOW.plus(after));
    }
}
