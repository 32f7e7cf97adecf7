package io.timecoin.node.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.peers.api.ConnectionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedByteLimitTest {
    private static final int MAX = 240;
    private static final int BLOCK = 40;
    private static final ConnectionId HONEST = new ConnectionId(0);

    private final List<ConnectionId> dropped = new ArrayList<>();
    private long nanos;
    private final SharedByteLimit limit = new SharedByteLimit(MAX, MAX, _ -> false, () -> nanos, dropped::add);

    @Test
    void peersThatEachKeepLessThanABlockGiveWayToABlockInTransit() {
        LongStream.rangeClosed(1, 7).forEach(faulty -> limit.set(new ConnectionId(faulty), BLOCK * 3 / 4));
        nanos += 1_000;
        limit.set(HONEST, 1);
        nanos += 100;

        limit.set(HONEST, BLOCK);

        assertThat(dropped).hasSize(1).doesNotContain(HONEST);
    }

    @Test
    void aPeerThatKeepsDeliveringDoesNotCountAsStalled() {
        limit.set(HONEST, BLOCK);
        nanos += 1_000;
        LongStream.rangeClosed(1, 6).forEach(faulty -> limit.set(new ConnectionId(faulty), BLOCK * 3 / 4));
        nanos += 1_000;
        limit.set(HONEST, 1);
        limit.set(HONEST, BLOCK);
        nanos += 100;

        limit.set(new ConnectionId(7), BLOCK * 3 / 4);

        assertThat(dropped).hasSize(1).doesNotContain(HONEST);
    }

    @Test
    void aLineOfSeveralBlocksGivesWayToASlowBlockHoweverFastItArrives() {
        ConnectionId faulty = new ConnectionId(1);
        limit.set(HONEST, BLOCK);
        nanos += 1_000;

        limit.set(faulty, MAX);

        assertThat(dropped).containsExactly(faulty);
    }

    @Test
    void releasingALittleDoesNotMakeAStalledPeerYoung() {
        LongStream.rangeClosed(1, 7).forEach(faulty -> limit.set(new ConnectionId(faulty), BLOCK * 3 / 4));
        nanos += 1_000;
        limit.set(HONEST, 1);
        nanos += 100;
        LongStream.rangeClosed(1, 7).forEach(faulty -> limit.set(new ConnectionId(faulty), BLOCK * 3 / 4 - 1));

        limit.set(HONEST, BLOCK);

        assertThat(dropped).hasSize(1).doesNotContain(HONEST);
    }

    @ParameterizedTest
    @CsvSource({"PT0.2S, 1", "PT3S, 10"})
    void smallHoldersGiveWayToBlocksOnlyIfTheyAreStalled(Duration waited, int drops) {
        LongStream.rangeClosed(11, 20).forEach(small -> limit.set(new ConnectionId(small), 2));
        nanos += waited.toNanos();
        LongStream.rangeClosed(1, 5).forEach(peer -> limit.set(new ConnectionId(peer), BLOCK));
        nanos += 100;

        limit.set(HONEST, BLOCK);

        assertThat(dropped).hasSize(drops).doesNotContain(HONEST);
    }

    @Test
    void aVoterWhoseFewVotesWaitDoesNotGiveWayToBlocks() {
        SharedByteLimit wide = new SharedByteLimit(100 * MAX, 100 * MAX, _ -> false, () -> nanos, dropped::add);
        wide.set(HONEST, 1);
        nanos += Duration.ofSeconds(1).toNanos();

        LongStream.rangeClosed(1, 6).forEach(peer -> wide.set(new ConnectionId(peer), 100 * BLOCK));

        assertThat(dropped).hasSize(1).doesNotContain(HONEST);
    }

    @Test
    void eachAnswerAboveTheLimitDropsAnotherHolderBeforeAnySocketHasClosed() {
        LongStream.rangeClosed(1, 5).forEach(peer -> limit.set(new ConnectionId(peer), MAX * 2 / 3));

        assertThat(dropped).hasSize(4).doesNotHaveDuplicates();
        assertThat(limit.total()).isLessThanOrEqualTo(MAX);
    }
}
