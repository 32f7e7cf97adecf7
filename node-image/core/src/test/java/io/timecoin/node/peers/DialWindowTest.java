package io.timecoin.node.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.address.PeerAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DialWindowTest {
    private final DialWindow window = new DialWindow();
    private Instant now = Instant.EPOCH;
    private int port = 1;

    @Test
    void quickHandshakesWidenItToSixteenAndSlowOnesNarrowItToOne() {
        List<Integer> sizes = new ArrayList<>();
        for (int millis : List.of(50, 50, 50, 50, 50, 3_000, 3_000, 50, 50)) {
            List<PeerAddress> dialled = fill();
            sizes.add(dialled.size());
            dialled.forEach(address -> window.onConnected(address, now));
            now = now.plusMillis(millis);
            dialled.forEach(address -> window.onCompleted(address, now));
        }

        assertThat(sizes).containsExactly(2, 4, 8, 16, 16, 16, 1, 1, 2);
    }

    @Test
    void anUnreachableHostLeavesItAndASlowHandshakeDoesNot() {
        window.onConnected(fill().getFirst(), now);

        now = now.plus(Duration.ofSeconds(5));

        assertThat(fill()).hasSize(1);
    }

    private List<PeerAddress> fill() {
        List<PeerAddress> dialled = new ArrayList<>();
        while (window.hasRoom(now)) {
            dialled.add(new PeerAddress("10.0.0.1", port++));
            window.onDial(dialled.getLast(), now);
        }
        return dialled;
    }
}
