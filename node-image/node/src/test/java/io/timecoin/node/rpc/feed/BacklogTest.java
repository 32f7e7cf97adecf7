package io.timecoin.node.rpc.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BacklogTest {
    private static final int CAPACITY = 100_000;

    private final Backlog backlog = new Backlog(CAPACITY);

    @Test
    void readersThatStoppedCauseNoLossForOneThatReadsAfterEachBurst() {
        Backlog.Reader prompt = backlog.open();
        List<Backlog.Reader> stopped = Stream.generate(backlog::open).limit(3).toList();
        List<Backlog.Reader> all = Stream.concat(Stream.of(prompt), stopped.stream()).toList();

        for (int burst = 0; burst < 20; burst++) {
            for (int event = 0; event < 200; event++) {
                backlog.add("{}", all);
                assertThat(backlog.used()).isLessThanOrEqualTo(CAPACITY);
            }
            assertThat(read(prompt)).hasSize(200).allMatch(delivery -> delivery.missed() == 0);
        }

        for (Backlog.Reader reader : stopped) {
            List<Backlog.Delivery> rest = read(reader);
            assertThat(rest.getFirst().missed()).isPositive().isEqualTo(20 * 200 - rest.size());
        }
        assertThat(backlog.used()).isZero();
    }

    @Test
    void manyShorterQueuesThatAreNotReadGiveWayToABurst() {
        Backlog.Reader prompt = backlog.open();
        List<Backlog.Reader> stopped = Stream.generate(backlog::open).limit(30).toList();
        IntStream.range(0, 120).forEach(_ -> backlog.add("1", stopped));

        IntStream.range(0, 800).forEach(_ -> backlog.add("2", List.of(prompt)));

        assertThat(read(prompt)).hasSize(800);
    }

    @Test
    void aRareEventOutlastsTheFloodOfAnotherReader() {
        Backlog.Reader filtered = backlog.open();
        Backlog.Reader flooded = backlog.open();
        backlog.add("1", List.of(filtered, flooded));

        IntStream.range(0, 5_000).forEach(_ -> backlog.add("2", List.of(flooded)));

        assertThat(read(filtered)).containsExactly(new Backlog.Delivery("1", 0));
    }

    @Test
    void anEventIsHeldOnceForAllItsReaders() {
        List<Backlog.Reader> readers = Stream.generate(backlog::open).limit(100).toList();

        backlog.add("1".repeat(CAPACITY / 2), readers);

        assertThat(readers).allMatch(reader -> reader.next().isPresent());
    }

    @Test
    void aClosedReaderHoldsNothing() {
        Backlog.Reader reader = backlog.open();
        backlog.add("1", List.of(reader));

        reader.close();
        backlog.add("2", List.of(reader));

        assertThat(backlog.used()).isZero();
        assertThat(reader.next()).isEmpty();
    }

    private static List<Backlog.Delivery> read(Backlog.Reader reader) {
        return Stream.generate(reader::next).takeWhile(Optional::isPresent).map(Optional::orElseThrow).toList();
    }
}
