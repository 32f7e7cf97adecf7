package io.timecoin.node.store.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Utxo;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.store.ChainStore;
import io.timecoin.node.store.TestChain;
import io.timecoin.node.store.TestPayments;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoricalUtxoSetTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 7, HistoricalUtxoSet.MAX_DIFFERENCES})
    void theOutputsAreTheSameHoweverFewDifferencesFitInMemory(int room, @TempDir Path data) {
        TestChain chain = new TestChain();
        TestPayments payments = new TestPayments(chain, 1);
        try (ChainStore store = ChainStore.open(data, chain.identity())) {
            store.write(payments.begin(30));
            store.write(List.of(payments.commit(payments.pay(30))));
            long height = store.height();
            List<Utxo> then = store.ledger().outputsFrom(Bytes.EMPTY);
            for (int block = 0; block < 4; block++) {
                store.write(List.of(payments.commit(payments.pay(12))));
            }

            HistoricalUtxoSet outputs = new HistoricalUtxoSet(store, height, room);

            assertThat(Stream.generate(outputs::next).takeWhile(page -> !page.isEmpty()).flatMap(List::stream))
                    .containsExactlyElementsOf(then);
        }
    }
}
