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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A payer splits 100 voters, so that each of its payments gets one vote less than a quorum. */
class HeldVotesTest {
    private static final int QUORUM = 67;
    private static final int KEPT_PAYMENTS = HeldVotes.MAX_VOTES / (QUORUM - 1);
    private static final Signature SIGNATURE = new Signature(Bytes.of(new byte[64]));

    private final Mempool mempool = new Mempool(Capacity.DEFAULT);
    private final List<PublicKey> voters =
            IntStream.range(0, QUORUM)
                    .mapToObj(i -> new PublicKey(Sha256.hash(Bytes.utf8("voter " + i)).bytes()))
                    .toList();

    @ParameterizedTest(name = "claims: {0}")
    @ValueSource(booleans = {false, true})
    void theOldestPaymentLosesItsVotesUntilTheyAreResent(boolean areClaims) {
        List<PendingTransaction> split = split(0, KEPT_PAYMENTS + 1, areClaims);

        assertThat(vote(split.get(1), voters.getLast(), areClaims)).as("the second has a quorum").isTrue();
        assertThat(vote(split.getFirst(), voters.getLast(), areClaims)).as("the first has a quorum").isFalse();

        assertThat(voters.stream().limit(QUORUM - 1).map(voter -> vote(split.getFirst(), voter, areClaims)).toList())
                .endsWith(false, true);
    }

    @Test
    void paymentsThatHaveLeftHoldNoVotes() {
        PendingTransaction oldest = split(0, 1, true).getFirst();
        split(1, KEPT_PAYMENTS - 1, true).forEach(mempool::remove);

        split(KEPT_PAYMENTS, 2, true);

        assertThat(vote(oldest, voters.getLast(), true)).isTrue();
    }

    private List<PendingTransaction> split(int first, int count, boolean areClaims) {
        List<PendingTransaction> payments =
                IntStream.range(first, first + count)
                        .mapToObj(i -> new Transaction(1, List.of(), List.of(), 0, i))
                        .map(payment -> new PendingTransaction(payment, payment.txid(), Instant.EPOCH))
                        .toList();
        for (PendingTransaction payment : payments) {
            mempool.add(payment);
            voters.subList(0, QUORUM - 1).forEach(voter -> vote(payment, voter, areClaims));
        }
        return payments;
    }

    /** Returns whether the payment now has a quorum. */
    private boolean vote(PendingTransaction payment, PublicKey voter, boolean isClaim) {
        if (isClaim) {
            ApprovalBatch batch = new ApprovalBatch(0, List.of(), List.of(payment.txid()), voter, SIGNATURE);
            return mempool.countClaim(payment, new ApprovalBatch.Entry(batch, 0), QUORUM);
        }
        ApprovalBatch batch = new ApprovalBatch(0, List.of(payment.txid()), voter, SIGNATURE);
        mempool.count(payment, new ApprovalBatch.Entry(batch, 0));
        return payment.hasQuorum(QUORUM);
    }
}
