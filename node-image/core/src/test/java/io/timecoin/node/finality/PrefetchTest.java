package io.timecoin.node.finality;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.RuleSet;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.finality.api.FinalityEvent;
import io.timecoin.node.finality.mempool.SpendableOutputs;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The inputs of queued payments are read in one bounded batch. */
class PrefetchTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000);

    private final OneApprover node = new OneApprover(RuleSet.FOURTH);

    @Test
    void outputsOfTheMempoolAreNotLookedForOnDisk() {
        List<Transaction> payments = node.payments(2);
        Transaction parent = payments.getFirst();
        node.finality.step(new FinalityEvent.Started(), NOW);
        node.finality.step(new FinalityEvent.Submitted(0, parent), NOW);

        node.finality.prefetch(List.of(node.paymentAfter(parent), payments.getLast()));

        assertThat(node.prefetched).isEqualTo(payments.getLast().spends());
    }

    @Test
    void aBatchIsBounded() {
        node.finality.prefetch(node.payments(SpendableOutputs.MAX_PREFETCHED + 1));

        assertThat(node.prefetched).hasSize(SpendableOutputs.MAX_PREFETCHED);
    }
}
