package io.timecoin.node.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.finality.api.FinalityEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Masternode 0 had completed the handover to set 1 at height 1, and is repaired. Nobody reports again (old-locks.md,
 * Keeping the lock handover).
 */
class KeptHandoverTest extends ScriptedVoters {
    KeptHandoverTest() {
        super(RuleSet.THIRD);
    }

    private static final Hash OLD_HEAD = Sha256.hash(Bytes.utf8("old head"));

    private final Transaction payment = world.payment();
    private final Transaction conflicting = world.secondPayment();

    @Test
    void itApprovesAgainAtItsOldHeadButNothingThatConflictsWithWhatItHadTakenOver() {
        handOver(List.of(payment));
        repair();
        take(RESEND);
        assertThat(node.hasTakenOver()).isFalse();

        commit(OLD_HEAD);

        Transaction other = world.payments(1).getFirst();
        assertThat(approvedAfter(conflicting, other)).contains(other.txid()).doesNotContain(conflicting.txid());
    }

    @Test
    void itReplacesNoLockOfTheCurrentSet() {
        handOver(List.of());
        assertThat(approvedAfter(conflicting)).containsExactly(conflicting.txid());
        repair();
        world.disk.savePayment(payment);
        world.disk.certificates().put(payment.txid(), world.certificate(payment, 0));

        commit(OLD_HEAD);

        assertThat(node.hasTakenOver()).isTrue();
        assertThat(holderOfInput(payment)).contains(conflicting.txid());
    }

    @Test
    void aReportedPaymentThatWaitedForItsParentStillLocksTheCoin() {
        Transaction child = world.paymentAfter(payment);
        handOver(List.of(child));
        repair();
        commit(OLD_HEAD);
        assertThat(node.hasTakenOver()).isTrue();

        take(world.commit(NOW, payment));

        assertThat(holderOfInput(child)).contains(child.txid());
    }

    @Test
    void anotherBlockAtThatHeightNeedsTheReports() {
        handOver(List.of());
        repair();

        commit(Hash.ZERO);

        assertThat(node.hasTakenOver()).isFalse();
    }

    @Test
    void aMissingBlockAtThatHeightNeedsTheReports() {
        handOver(List.of());
        repair();
        world.lowest = 2;

        commit(OLD_HEAD);

        assertThat(node.hasTakenOver()).isFalse();
    }

    @Test
    void locksThatAnOlderReleaseHasDroppedNeedTheReports() {
        handOver(List.of());
        world.repairDisk(1, OLD_HEAD);
        world.disk.endRepair();
        restart();

        commit(OLD_HEAD);

        assertThat(node.hasTakenOver()).isFalse();
    }

    @Test
    void aRepairByAnOlderReleaseNeedsTheReports() {
        handOver(List.of(world.paymentAfter(payment)));
        world.repairDisk(1, OLD_HEAD);
        world.disk.dropWhatOlderRepairsDrop();
        restart();

        commit(OLD_HEAD);

        assertThat(node.hasTakenOver()).isFalse();
    }

    @Test
    void aLaterSetNeedsItsOwnReports() {
        handOver(List.of());
        repair();
        world.beginSet(4);

        commit(OLD_HEAD);

        assertThat(node.adoptedSet()).isEqualTo(1);
        assertThat(node.hasTakenOver()).isFalse();
    }

    @Test
    void aSecondRepairDoesNotAttachTheHandoverToAHeadOfAnotherBranch() {
        handOver(List.of());
        world.repairDisk(1, OLD_HEAD);
        world.repairDisk(2, FinalityWorld.CHAIN);
        restart();

        commit(Hash.ZERO);
        commit(FinalityWorld.CHAIN);

        assertThat(node.hasTakenOver()).isFalse();
    }

    @Test
    void aRecoveryThatCompletesWithTheOldHeadIsNotLost() {
        handOver(List.of());
        repair();
        world.blocks.add(OLD_HEAD);
        world.beginSet(4);

        world.tick(node, List.of(world.commit(NOW), new FinalityEvent.Recovered(2, List.of(payment), List.of())), NOW);

        assertThat(node.hasTakenOver()).isTrue();
        assertThat(holderOfInput(payment)).contains(payment.txid());
    }

    private void repair() {
        world.repairDisk(1, OLD_HEAD);
        restart();
    }

    private void commit(Hash block) {
        world.blocks.add(block);
        take(world.commit(NOW));
        take(RESEND);
    }
}
