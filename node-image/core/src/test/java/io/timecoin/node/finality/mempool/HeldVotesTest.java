package io.timecoin.node.finality.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.certificate.finality.ApprovalBatch;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.crypto.Sha256;
import io.timecoin.node.crypto.Signature;
import io.timecoin.node.finality.api.Capacity;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** A payer splits 100 voters, so that its payments never get a quorum. */
@ParameterizedClass(name = "claims: {0}")
@ValueSource(booleans = {false, true})
class HeldVotesTest {
    private static final int VOTERS = 100;
    private static final int SHARE = HeldVotes.MAX_VOTES / VOTERS;
    private static final Signature SIGNATURE = new Signature(Bytes.of(new byte[64]));
    private static final PublicKey HONEST = key("honest");
    private static final PublicKey OTHER = key("other");

    private final Mempool mempool = new Mempool(Capacity.DEFAULT);
    private final HeldVotes held = new HeldVotes(mempool);
    private final boolean areClaims;

    HeldVotesTest(boolean areClaims) {
        this.areClaims = areClaims;
    }

    @Test
    void aVoterKeepsAtMostItsShareAndDisplacesNoOther() {
        List<PendingTransaction> split = payments(0, 10 * SHARE);
        vote(split.getFirst(), HONEST);

        split.forEach(payment -> vote(payment, OTHER));

        assertThat(split)
                .filteredOn(payment -> payment.holdsVoteOf(OTHER))
                .hasSizeBetween(SHARE / 2, SHARE)
                .endsWith(split.getLast());
        assertThat(split.getFirst().holdsVoteOf(HONEST)).isTrue();
    }

    @Test
    void resentVotesForOldPaymentsDoNotDisplaceThatForANewOne() {
        List<PendingTransaction> split = payments(0, 10 * SHARE);
        PendingTransaction fresh = payments(split.size(), 1).getFirst();
        vote(fresh, HONEST);

        split.forEach(payment -> vote(payment, HONEST));

        assertThat(fresh.holdsVoteOf(HONEST)).isTrue();
    }

    @Test
    void newSplitPaymentsDoNotDisplaceTheVoteForAnOldDebt() {
        PendingTransaction debt = payments(0, 1).getFirst();
        mempool.carried(debt);
        vote(debt, HONEST);

        payments(1, 10 * SHARE).forEach(payment -> vote(payment, HONEST));

        assertThat(debt.holdsVoteOf(HONEST)).isTrue();
    }

    @Test
    void theShareCoversPaymentsThatAwaitOnlyTheirParents() {
        List<PendingTransaction> children = payments(0, 10 * SHARE);
        children.forEach(mempool::awaitOnlyParents);

        children.forEach(child -> vote(child, HONEST));

        assertThat(children).filteredOn(child -> child.holdsVoteOf(HONEST)).hasSizeBetween(SHARE / 2, SHARE);
    }

    @Test
    void waitingChildrenDoNotDisplaceTheVoteForANewPayment() {
        List<PendingTransaction> children = payments(1, 10 * SHARE);
        children.forEach(mempool::awaitOnlyParents);
        PendingTransaction fresh = payments(0, 1).getFirst();
        vote(fresh, HONEST);

        children.forEach(child -> vote(child, HONEST));

        assertThat(fresh.holdsVoteOf(HONEST)).isTrue();
    }

    @Test
    void onlyAPaymentThatHasLostAnApprovalOfItsQuorumNeedsItsCertificate() {
        List<PendingTransaction> all = payments(0, SHARE + 1);
        PendingTransaction oldest = all.getFirst();
        vote(oldest, OTHER);
        vote(all.getLast(), OTHER);

        all.forEach(payment -> vote(payment, HONEST));

        assertThat(held.lostQuorums(2, 10)).isEqualTo(areClaims ? List.of() : List.of(oldest.txid()));
    }

    @Test
    void repeatsAndPaymentsThatHaveLeftTakeNoRoom() {
        PendingTransaction oldest = payments(0, 1).getFirst();
        PendingTransaction repeated = payments(1, 1).getFirst();
        vote(oldest, HONEST);

        for (PendingTransaction payment : payments(2, 10 * SHARE)) {
            vote(repeated, HONEST);
            vote(payment, HONEST);
            mempool.remove(payment);
        }

        assertThat(oldest.holdsVoteOf(HONEST)).isTrue();
    }

    private List<PendingTransaction> payments(int first, int count) {
        List<PendingTransaction> payments =
                IntStream.range(first, first + count)
                        .mapToObj(second -> new Transaction(1, List.of(), List.of(), 0, second))
                        .map(payment ->
                                new PendingTransaction(
                                        payment, payment.txid(), Instant.ofEpochSecond(payment.timestamp())))
                        .toList();
        payments.forEach(mempool::add);
        return payments;
    }

    private void vote(PendingTransaction payment, PublicKey voter) {
        if (areClaims) {
            ApprovalBatch batch = new ApprovalBatch(0, List.of(), List.of(payment.txid()), voter, SIGNATURE);
            mempool.countClaim(payment, new ApprovalBatch.Entry(batch, 0), VOTERS);
        } else {
            ApprovalBatch batch = new ApprovalBatch(0, List.of(payment.txid()), voter, SIGNATURE);
            mempool.count(payment, new ApprovalBatch.Entry(batch, 0));
        }
        held.charge(voter, payment, VOTERS);
    }

    private static PublicKey key(String name) {
        return new PublicKey(Sha256.hash(Bytes.utf8(name)).bytes());
    }
}
