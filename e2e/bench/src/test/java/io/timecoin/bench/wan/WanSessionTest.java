package io.timecoin.bench.wan;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.cli.context.PortBlock;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WanSessionTest {
    /** A network on other ports would run without a delay, and its figures would look too good. */
    @ParameterizedTest
    @ValueSource(ints = {4, PortBlock.SLOTS, PortBlock.MAX_MASTERNODES})
    void theLowestAndTheHighestPortsThatANetworkCanTakeAreDelayed(int masternodes) {
        List<PortBlock> candidates = PortBlock.candidates(Collections.emptySortedSet(), masternodes).toList();

        for (PortBlock first : List.of(candidates.getFirst(), candidates.getLast())) {
            assertThat(WanSession.delayedBlocks())
                    .containsAll(first.bases(masternodes).mapToObj(PortBlock::new).toList());
        }
    }
}
