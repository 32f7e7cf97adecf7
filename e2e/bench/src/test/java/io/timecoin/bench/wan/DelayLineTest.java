package io.timecoin.bench.wan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DelayLineTest {
    private static final Duration ROUND_TRIP = Duration.ofMillis(150);
    private static final long ONE_WAY = Duration.ofMillis(75).toNanos();

    private final DelayLine line = lineThatLoses(0);

    private static DelayLine lineThatLoses(double percent) {
        return new DelayLine(new WanConditions(ROUND_TRIP, percent), new Random(1));
    }

    private static byte[] packet(int number) {
        return new byte[] {(byte) number};
    }

    private static long receiveAll(DelayLine from, long now) {
        return Stream.generate(() -> from.receive(now).isPresent()).takeWhile(came -> came).count();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -1, Long.MAX_VALUE})
    void aPacketArrivesOnceAfterHalfTheRoundTripWhereverTheClockStarts(long start) {
        line.send(packet(1), start);

        assertThat(line.receive(start)).isEmpty();
        assertThat(line.receive(start + ONE_WAY - 1)).isEmpty();
        assertThat(line.receive(start + ONE_WAY)).contains(packet(1));
        assertThat(line.receive(start + ONE_WAY)).isEmpty();
    }

    @Test
    void packetsKeepTheirOrderAndDoNotDelayEachOther() {
        line.send(packet(1), 0);
        line.send(packet(2), 10);

        assertThat(line.receive(ONE_WAY + 10)).contains(packet(1));
        assertThat(line.receive(ONE_WAY + 10)).contains(packet(2));
    }

    @Test
    void theRelayWaitsUntilTheOldestPacketIsDue() {
        assertThat(line.untilNext(0)).isEmpty();

        line.send(packet(1), 0);
        line.send(packet(2), 10);

        assertThat(line.untilNext(10)).contains(Duration.ofNanos(ONE_WAY - 10));
        assertThat(line.untilNext(2 * ONE_WAY)).contains(Duration.ZERO);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0", "0.5, 70, 130", "100, 20000, 20000"})
    void theGivenShareIsLost(double percent, long least, long most) {
        DelayLine lossy = lineThatLoses(percent);
        for (int i = 0; i < 20_000; i++) {
            lossy.send(packet(i), 0);
        }

        long lost = 20_000 - receiveAll(lossy, ONE_WAY);

        assertThat(lost).isBetween(least, most);
        assertThat(lossy.counts()).isEqualTo(new PacketCounts(20_000 - lost, lost, 0));
    }

    @Test
    void anOutageLosesExactlyThePacketsThatAreSentDuringIt() {
        line.send(packet(1), 0);
        line.setOutage(true);
        line.send(packet(2), 0);
        line.setOutage(false);
        line.send(packet(3), 0);

        assertThat(line.receive(ONE_WAY)).contains(packet(1));
        assertThat(line.receive(ONE_WAY)).contains(packet(3));
        assertThat(line.counts()).isEqualTo(new PacketCounts(2, 0, 1));
    }

    @Test
    void aFullLineLosesPacketsUntilSomeHaveArrived() {
        byte[] quarter = new byte[DelayLine.MAX_BYTES_IN_FLIGHT / 4];
        for (int i = 0; i < 5; i++) {
            line.send(quarter, 0);
        }
        assertThat(receiveAll(line, ONE_WAY)).isEqualTo(4);

        line.send(quarter, ONE_WAY);

        assertThat(receiveAll(line, 2 * ONE_WAY)).isEqualTo(1);
        assertThat(line.counts().lost()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, round trip", "10001, 0, round trip", "150, -1, loss", "150, 101, loss", "150, NaN, loss"})
    void conditionsOutOfRangeAreRefused(long millis, double percent, String culprit) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new WanConditions(Duration.ofMillis(millis), percent))
                .withMessageStartingWith("the " + culprit + " must be from");
    }
}
