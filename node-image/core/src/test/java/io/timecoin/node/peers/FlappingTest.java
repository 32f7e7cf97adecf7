package io.timecoin.node.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.peers.api.ConfiguredPeer;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.node.peers.api.PeerSettingsBuilder;
import io.timecoin.node.peers.handshake.Actors;
import io.timecoin.node.status.FlappingPeer;
import io.timecoin.node.wire.ConnectionMessage.PeersResponse;
import io.timecoin.node.wire.ConnectionMessage.Ping;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests connections that complete their handshake and carry messages, but close early. */
class FlappingTest {
    private static final PeerAddress REFERENCE = PeerAddress.parse("198.51.100.7:24100");
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final Actors actors = new Actors();
    private final PeerSettings quick =
            new PeerSettingsBuilder().backoff(Duration.ofMillis(250), Duration.ofSeconds(2)).build();
    private final RunningTable table = actors.table(actors.lowest, quick, actors.ids());

    @Test
    void aReferenceNodeThatDropsEveryConnectionIsDialledEverLessOftenAndNamed() {
        table.configure(new ConfiguredPeer(Optional.empty(), REFERENCE, "old"));

        List<Long> waits = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            table.lose(meetReference(table));
            waits.add(secondsUntilDial());
        }

        assertThat(waits)
                .zipSatisfy(
                        List.of(0L, 15L, 30L, 60L, 120L, 240L, 480L, 600L, 600L),
                        (wait, least) -> assertThat(wait).isBetween(least, least + 3));
        assertThat(table.flapping()).containsExactly(new FlappingPeer(REFERENCE.toString(), "old", 9, "reset", true));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fourNodesBehindOneAddressStopPushingEachOtherOut(boolean defaults) {
        List<RunningTable> nodes =
                Stream.generate(() ->
                                actors.table(actors.lowest, defaults ? PeerSettings.defaults() : quick, actors.ids()))
                        .limit(4)
                        .toList();
        nodes.forEach(node -> node.configure(new ConfiguredPeer(Optional.empty(), REFERENCE, "")));

        pushEachOtherOut(nodes, 60);
        assertThat(pushEachOtherOut(nodes, 60)).isLessThanOrEqualTo(8);
        pushEachOtherOut(nodes, 1_800);
        assertThat(pushEachOtherOut(nodes, 3_600)).isLessThanOrEqualTo(48);
    }

    @Test
    void aLearnedAddressThatFlapsIsLeftAloneToo() {
        table.configure();
        ConnectionId peer = actors.dialIn(table, actors.highest);
        table.receive(peer, new PeersResponse(List.of(REFERENCE.toString())));
        table.lose(peer);

        for (int i = 0; i < 5; i++) {
            secondsUntilDial();
            table.lose(meetReference(table));
        }

        assertThat(secondsUntilDial()).isGreaterThanOrEqualTo(120);
    }

    @Test
    void aMasternodeThatFlapsIsNamedButNeverWaitsLongerThanTheBackoff() {
        table.configure(Actors.configured(actors.highest));

        for (int i = 0; i < 8; i++) {
            dropYoung(actors.highest);
            assertThat(secondsUntilDial(Actors.address(actors.highest))).isLessThanOrEqualTo(3);
        }

        assertThat(table.flapping()).extracting(FlappingPeer::drops).containsExactly(8);
        assertThat(table.flapping()).noneMatch(FlappingPeer::reference);
    }

    @Test
    void aFlappingPeerIsNamedUntilItIsRemovedFromTheList() {
        table.configure(Actors.configured(actors.highest));
        for (int i = 0; i < FlapDetector.REPORTED_FROM; i++) {
            dropYoung(actors.highest);
            secondsUntilDial(Actors.address(actors.highest));
        }

        table.configure(Actors.configured(actors.highest));
        assertThat(table.flapping()).hasSize(1);

        table.configure();
        assertThat(table.flapping()).isEmpty();
    }

    @Test
    void aPeerThatIsRestartedAgainAndAgainDoesNotFlap() {
        table.configure(Actors.configured(actors.highest));

        for (int start = 1; start <= 8; start++) {
            dropYoung(Actors.startedAt(actors.highest, start));
            secondsUntilDial(Actors.address(actors.highest));
        }

        assertThat(table.flapping()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"59999, 1", "60000, 0"})
    void aConnectionOfAMinuteEndsTheFlapping(long millis, int named) {
        table.configure(new ConfiguredPeer(Optional.empty(), REFERENCE, ""));
        for (int i = 0; i < FlapDetector.REPORTED_FROM; i++) {
            assertThat(table.flapping()).isEmpty();
            table.lose(meetReference(table));
            secondsUntilDial();
        }

        ConnectionId last = meetReference(table);
        table.pass(Duration.ofMillis(millis));
        assertThat(table.flapping()).hasSize(named);
        table.lose(last);

        assertThat(secondsUntilDial() > 3).isEqualTo(named > 0);
    }

    /** Simulates a reference node, which keeps only the newest connection. Returns how many it accepted. */
    private static int pushEachOtherOut(List<RunningTable> nodes, int seconds) {
        int accepted = 0;
        for (int second = 0; second < seconds; second++) {
            for (RunningTable node : nodes) {
                if (!node.dials().isEmpty()) {
                    nodes.forEach(other -> other.ready().forEach(other::lose));
                    meetReference(node);
                    accepted++;
                }
                node.forgetEffects();
                node.ready().forEach(open -> node.receive(open, new Ping(1, 2)));
                node.pass(SECOND);
            }
        }
        return accepted;
    }

    private static ConnectionId meetReference(RunningTable node) {
        ConnectionId id = node.connected(REFERENCE);
        node.receive(id, Actors.plainAck());
        node.receive(id, new Ping(1, 2));
        return id;
    }

    private void dropYoung(LocalNode peer) {
        ConnectionId id = actors.answerDial(table, peer);
        table.receive(id, new Ping(1, 2));
        table.lose(id);
    }

    private long secondsUntilDial() {
        return secondsUntilDial(REFERENCE);
    }

    /** Dials to other addresses are refused in the meantime. */
    private long secondsUntilDial(PeerAddress address) {
        for (long seconds = 1; seconds <= 1_000; seconds++) {
            table.forgetEffects();
            table.pass(SECOND);
            if (table.dials().contains(address)) {
                return seconds;
            }
            table.dials().forEach(other -> table.step(new PeerEvent.DialFailed(other, "refused")));
        }
        throw new AssertionError(address + " is never dialled again");
    }
}
