package io.timecoin.node.finality.handover;

import io.timecoin.node.finality.api.Capacity;
import io.timecoin.node.finality.mempool.Mempool;
import io.timecoin.node.finality.mempool.PendingTransaction;
import io.timecoin.node.finality.mempool.Priority;
import java.util.List;
import java.util.function.Consumer;

/**
 * Keeps the {@linkplain PendingTransaction#isReturned returned} payments, which are likely never to become final,
 * within a tenth of a real node's mempool. A mempool full of them takes 100 MB. The oldest leave, so that each gets its
 * turn.
 */
record DeadPaymentLimit(Mempool mempool, Consumer<PendingTransaction> drop) {
    private static final int MAX_PAYMENTS = Capacity.DEFAULT.mempoolTransactions() / 10;
    private static final long MAX_BYTES = Capacity.DEFAULT.mempoolBytes() / 10;

    void dropExcess() {
        List<PendingTransaction> counted =
                mempool.uncertified().stream()
                        .filter(pending -> pending.priority() != Priority.FINAL)
                        .filter(PendingTransaction::isReturned)
                        .toList();
        int count = 0;
        long bytes = 0;
        for (PendingTransaction pending : counted.reversed()) {
            count++;
            bytes += pending.bytes();
            if (count > MAX_PAYMENTS || bytes > MAX_BYTES) {
                drop.accept(pending);
            }
        }
    }
}
