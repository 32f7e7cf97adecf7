package io.timecoin.node.rpc.methods;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SortedMergeTest {
    private final AtomicInteger read = new AtomicInteger();

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 8, 9, 24, 2_000})
    void everyElementComesOnceAndInOrder(int below) {
        assertThat(
                        SortedMerge.of(
                                List.of(multiples(2, below), multiples(1, below), multiples(3, below)),
                                Comparator.<Integer>naturalOrder()))
                .containsExactlyElementsOf(IntStream.range(0, below).boxed().toList());
    }

    @Test
    void theFirstElementsOfLongSourcesAreCheap() {
        assertThat(
                        SortedMerge.of(
                                        List.of(multiples(2, 1_000_000), multiples(3, 1_000_000)),
                                        Comparator.<Integer>naturalOrder())
                                .limit(4)
                                .toList())
                .containsExactly(0, 2, 3, 4);
        assertThat(read).hasValueLessThan(50);
    }

    private SortedMerge.Source<Integer> multiples(int of, int below) {
        return (last, limit) -> {
            List<Integer> page =
                    IntStream.iterate(last.map(n -> n + of).orElse(0), n -> n < below, n -> n + of)
                            .limit(limit)
                            .boxed()
                            .toList();
            read.addAndGet(page.size());
            return page;
        };
    }
}
