package io.timecoin.node.store;

import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoAccumulator;
import io.timecoin.node.chain.UtxoChange;
import java.util.List;
import java.util.stream.IntStream;

/** Sums UTXOs into an accumulator in parallel: each takes about 5 µs, and their order does not matter. */
public final class ParallelAccumulator {
    /** Outputs per parallel task. */
    private static final int CHUNK_SIZE = 500;

    private ParallelAccumulator() {}

    public static UtxoAccumulator of(List<Utxo> outputs) {
        return IntStream.range(0, (outputs.size() + CHUNK_SIZE - 1) / CHUNK_SIZE)
                .parallel()
                .mapToObj(share ->
                        sum(outputs.subList(share * CHUNK_SIZE, Math.min(outputs.size(), (share + 1) * CHUNK_SIZE))))
                .reduce(UtxoAccumulator.EMPTY, UtxoAccumulator::plus);
    }

    private static UtxoAccumulator sum(List<Utxo> outputs) {
        return UtxoAccumulator.EMPTY.apply(outputs.stream().<UtxoChange>map(UtxoChange.Created::new).toList());
    }
}
