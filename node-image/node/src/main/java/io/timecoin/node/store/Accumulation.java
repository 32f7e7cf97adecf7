package io.timecoin.node.store;

import io.timecoin.node.chain.Utxo;
import io.timecoin.node.chain.UtxoAccumulator;
import io.timecoin.node.chain.UtxoChange;
import java.util.List;
import java.util.stream.IntStream;

/** Sums UTXOs into an accumulator in parallel: each takes about 5 µs, and their order does not matter. */
final class Accumulation {
    /** Outputs per parallel task. */
    private static final int SHARE = 500;

    private Accumulation() {}

    static UtxoAccumulator of(List<Utxo> outputs) {
        return IntStream.range(0, (outputs.size() + SHARE - 1) / SHARE)
                .parallel()
                .mapToObj(share ->
                        sum(
                                outputs.subList(
                                        share * SHARE,
                                        Math.min(outputs.size(), (share + 1) * SHARE))))
                .reduce(UtxoAccumulator.EMPTY, UtxoAccumulator::plus);
    }

    private static UtxoAccumulator sum(List<Utxo> outputs) {
        return UtxoAccumulator.EMPTY.apply(
                outputs.stream().<UtxoChange>map(UtxoChange.Created::new).toList());
    }
}
