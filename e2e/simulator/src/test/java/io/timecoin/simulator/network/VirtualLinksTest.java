package io.timecoin.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.crypto.Hash;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.peers.api.PeerEvent.ConnectionClosed;
import io.timecoin.node.peers.api.PeerEvent.MessageReceived;
import io.timecoin.node.peers.api.PeerEvent.PathLost;
import io.timecoin.node.wire.ConnectionMessage.Ping;
import io.timecoin.node.wire.ConsensusMessage.BlockCommit;
import io.timecoin.node.wire.Message;
import io.timecoin.simulator.network.BareLinks.Recorder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the real transport does not promise varies with the seed. */
class VirtualLinksTest {
    private static final int SEEDS = 60;
    private static final Message PING = new Ping(1, 0);

    /** Two hosts, the first of which has dialled the second. */
    private static final class Pair {
        final BareLinks network;
        final Recorder dialer;
        final Recorder acceptor;

        Pair(long seed) {
            network = new BareLinks(seed);
            dialer = network.add();
            acceptor = network.add();
            network.dial(dialer, acceptor.address());
        }

        ConnectionId outbound() {
            network.time.run(Duration.ofSeconds(1));
            return network.links.connection(dialer, acceptor).orElseThrow();
        }

        ConnectionId send(Message message, int times) {
            ConnectionId outbound = outbound();
            for (int i = 0; i < times; i++) {
                network.links.send(dialer, outbound, message);
            }
            return outbound;
        }

        void partition() {
            outbound();
            network.conditions.partition(List.of(Set.of(dialer)));
        }

        long count(Recorder host, Class<? extends PeerEvent> kind) {
            network.time.run(Duration.ofMinutes(1));
            return host.events.stream().filter(kind::isInstance).count();
        }
    }

    /** The end that gives up first resets the other, which may be the only one that can dial. */
    @ParameterizedTest(name = "{0} s at a latency of {1} ms")
    @CsvSource({"6, 75", "8, 75", "10, 75", "10, 1500"})
    void bothEndsReportAnOutageAsALostPath(int seconds, int latencyMillis) {
        assertThat(
                        outcomes(pair -> {
                            pair.partition();
                            Duration latency = Duration.ofMillis(latencyMillis);
                            pair.network.conditions.latency(latency, latency.plusMillis(1));
                            pair.network.links.beginOutage();
                            pair.network.links.send(
                                    pair.dialer,
                                    pair.network.links.connection(pair.dialer, pair.acceptor).orElseThrow(),
                                    PING);
                            pair.network.time.run(Duration.ofSeconds(seconds));
                            pair.network.conditions.partition(List.of());
                            pair.network.links.resume();
                            return pair.count(pair.dialer, PathLost.class) + pair.count(pair.acceptor, PathLost.class);
                        }))
                .containsOnly(2L);
    }

    @Test
    void theDialerMayHearOfAConnectionBeforeTheAcceptor() {
        assertThat(
                        outcomes(pair -> {
                            pair.network.time.runUntil(() -> !pair.dialer.events.isEmpty(), Duration.ofSeconds(1));
                            return pair.acceptor.events.isEmpty();
                        }))
                .containsOnly(true, false);
    }

    @Test
    void aMessageMayReachAnEndThatHasJustClosed() {
        assertThat(
                        outcomes(pair -> {
                            pair.send(PING, 1);
                            pair.network.links.close(
                                    pair.network.links.connection(pair.acceptor, pair.dialer).orElseThrow());
                            return pair.count(pair.acceptor, MessageReceived.class);
                        }))
                .containsOnly(0L, 1L);
    }

    @Test
    void aBrokenConnectionLosesAnyNumberOfItsLastMessagesAndIsReportedOnceAtBothEnds() {
        assertThat(
                        outcomes(pair -> {
                            pair.send(PING, 2);
                            pair.network.links.disconnect(pair.dialer);
                            assertThat(pair.count(pair.dialer, ConnectionClosed.class)).isOne();
                            assertThat(pair.count(pair.acceptor, ConnectionClosed.class)).isOne();
                            return pair.count(pair.acceptor, MessageReceived.class);
                        }))
                .containsOnly(0L, 1L, 2L);
    }

    @Test
    void aCloseMayOvertakeABacklog() {
        assertThat(
                        outcomes(pair -> {
                            pair.network.links.close(pair.send(PING, 20));
                            return pair.count(pair.acceptor, MessageReceived.class) == 20;
                        }))
                .containsOnly(true, false);
    }

    @Test
    void aConnectionMayBeDroppedWhileItsPeerReadsNothing() {
        assertThat(
                        outcomes(pair -> {
                            pair.partition();
                            pair.send(PING, 200);
                            return pair.count(pair.dialer, ConnectionClosed.class);
                        }))
                .containsOnly(0L, 1L);
    }

    @Test
    void onlyAMessageThatConsensusResendsMayBeMergedWithItsQueuedCopy() {
        Message resent = new BlockCommit(Hash.ZERO, 1, List.of(), Optional.empty());

        assertThat(outcomes(pair -> copiesAfterAPartition(pair, resent))).containsOnly(1L, 2L);
        assertThat(outcomes(pair -> copiesAfterAPartition(pair, PING))).containsOnly(2L);
    }

    private static long copiesAfterAPartition(Pair pair, Message message) {
        pair.partition();
        pair.send(message, 1);
        pair.send(message, 1);
        pair.network.conditions.partition(List.of());
        pair.network.links.resume();
        return pair.count(pair.acceptor, MessageReceived.class);
    }

    private static <T> Set<T> outcomes(Function<Pair, T> run) {
        return LongStream.range(0, SEEDS).mapToObj(Pair::new).map(run).collect(Collectors.toSet());
    }
}
