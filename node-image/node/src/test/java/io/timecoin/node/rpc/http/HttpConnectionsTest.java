package io.timecoin.node.rpc.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.timecoin.node.rpc.http.Route.Audience;
import java.net.InetAddress;
import java.time.Duration;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;

class HttpConnectionsTest {
    private static final InetAddress PROBE = InetAddress.ofLiteral("192.0.2.1");
    private static final InetAddress CROWD = InetAddress.ofLiteral("192.0.2.2");

    /** Allows two calls, one read, one further connection and one WebSocket. */
    private final HttpConnections connections =
            new HttpConnections(new HttpLimits(2, 1, 1, 1, 0, 0, Duration.ZERO, Duration.ZERO));

    private EmbeddedChannel open(InetAddress client) {
        EmbeddedChannel channel = new EmbeddedChannel();
        assertThat(connections.admit(channel, client)).isTrue();
        return channel;
    }

    @Test
    void whoOpensManyGivesWayToOthersHoweverLongTheseAreSilent() {
        EmbeddedChannel probe = open(PROBE);
        EmbeddedChannel first = open(CROWD);
        EmbeddedChannel second = open(CROWD);
        open(CROWD);
        open(CROWD);

        assertThat(first.isOpen()).isFalse();
        assertThat(second.isOpen()).isTrue();
        assertThat(probe.isOpen()).isTrue();
    }

    @Test
    void probeIsAnsweredWhateverIsInWork() {
        assertThat(connections.tryBeginRequest(open(CROWD), Audience.AUTHENTICATED)).isTrue();
        assertThat(connections.tryBeginRequest(open(CROWD), Audience.TRUSTED)).isTrue();
        assertThat(connections.tryBeginRequest(open(CROWD), Audience.ANYONE)).isTrue();
        EmbeddedChannel late = open(CROWD);
        for (Audience audience : EnumSet.complementOf(EnumSet.of(Audience.PROBES))) {
            assertThat(connections.tryBeginRequest(late, audience)).as("%s", audience).isFalse();
        }

        assertThat(connections.tryBeginRequest(open(PROBE), Audience.PROBES)).isTrue();
        assertThat(late.isOpen()).isFalse();
    }

    @Test
    void answeredRequestMakesRoomForTheNextOfItsKind() {
        EmbeddedChannel first = open(CROWD);
        EmbeddedChannel second = open(CROWD);
        assertThat(connections.tryBeginRequest(first, Audience.ANYONE)).isTrue();
        assertThat(connections.tryBeginRequest(second, Audience.ANYONE)).isFalse();

        connections.markIdle(first);

        assertThat(connections.tryBeginRequest(second, Audience.ANYONE)).isTrue();
    }

    @Test
    void webSocketsTakeNoPlaceOfOtherConnections() {
        EmbeddedChannel socket = open(CROWD);
        assertThat(connections.tryUpgrade(socket)).isTrue();
        EmbeddedChannel other = open(CROWD);
        assertThat(connections.tryUpgrade(other)).isFalse();

        open(PROBE);
        open(PROBE);
        open(PROBE);
        assertThat(other.isOpen()).isTrue();
        assertThat(socket.isOpen()).isTrue();

        connections.closed(socket);
        assertThat(connections.tryUpgrade(other)).isTrue();
    }

    @Test
    void nobodyGetsInWhileProbesTakeEveryConnection() {
        for (int i = 0; i < 4; i++) {
            assertThat(connections.tryBeginRequest(open(CROWD), Audience.PROBES)).isTrue();
        }

        assertThat(connections.admit(new EmbeddedChannel(), PROBE)).isFalse();
    }
}
