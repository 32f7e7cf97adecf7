package io.timecoin.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.store.query.TransactionLocation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects every result that clients can query from a store about its transactions, in order to compare stores. */
public final class LedgerAnswers {
    private LedgerAnswers() {}

    /** Covers all blocks that are not pruned, up to this height. */
    public static List<Object> of(ChainStore store, long head) {
        LedgerStore money = store.ledger();
        List<Object> answers = new ArrayList<>();
        Set<Bytes> scripts = new LinkedHashSet<>();
        for (long height = 0; height <= head; height++) {
            if (height > 0 && height < store.lowest()) {
                continue;
            }
            for (Transaction transaction : store.existingBlock(height).block().transactions()) {
                answers.add(money.location(transaction.txid()).orElseThrow());
                answers.add(money.certificate(transaction.txid()));
                transaction.spends().forEach(spend -> answers.add(money.spender(spend).orElseThrow()));
                transaction.outputs().forEach(output -> scripts.add(output.scriptPubkey()));
            }
            money.spentBy(height).stream()
                    .map(Utxo::outpoint)
                    .min(Comparator.naturalOrder())
                    .ifPresent(spent -> answers.add(money.spent(spent)));
        }
        for (Bytes script : scripts) {
            List<TransactionLocation> history = money.historyAfter(script, Optional.empty(), Integer.MAX_VALUE);
            assertThat(money.history(script, Optional.empty(), Integer.MAX_VALUE)).isEqualTo(history.reversed());
            answers.add(history.stream().filter(location -> location.height() <= head).toList());
        }
        return answers;
    }
}
