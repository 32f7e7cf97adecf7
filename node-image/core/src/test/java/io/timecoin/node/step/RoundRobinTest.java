package io.timecoin.node.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RoundRobinTest {
    @Test
    void aLongSourceDelaysEachElementOfAnotherByOneOfItsOwn() {
        List<List<Integer>> sources = List.of(List.of(1, 2, 3, 4), List.of(), List.of(10, 20));

        assertThat(RoundRobin.merge(sources)).containsExactly(1, 10, 2, 20, 3, 4);
    }
}
