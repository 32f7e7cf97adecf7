package io.timecoin.node.peers.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.peers.api.PeersSnapshot.PeerCounters;
import io.timecoin.node.peers.api.PeersSnapshot.PeerStatus;
import io.timecoin.node.peers.handshake.Actors;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Whose clocks a node compares with its own. */
class PeersSnapshotTest {
    private final Actors actors = new Actors();
    private final LocalNode voter = actors.lowest;

    @Test
    void guestsWithWrongClocksDoNotOutvoteAVoter() {
        assertThat(offset(peer(voter, 1), peer(actors.middle, 60), peer(actors.highest, 60))).hasSeconds(1);
    }

    @Test
    void withoutAVoterAllPeersCount() {
        assertThat(offset(peer(actors.middle, 60))).hasSeconds(60);
    }

    @Test
    void withoutPeersTheOffsetIsZero() {
        assertThat(offset()).isZero();
    }

    private Duration offset(PeerStatus... peers) {
        PeerCounters counters = new PeerCounters(0, 0, 0, 0, 0, 0, 0, new TreeMap<>());
        return new PeersSnapshot(List.of(peers), List.of(), counters, 0)
                .clockOffset(voter.signer().publicKey()::equals);
    }

    private static PeerStatus peer(LocalNode node, int secondsAhead) {
        PeerInfo info =
                new PeerInfo(
                        Optional.of(node.signer().publicKey()),
                        "",
                        Actors.address(node),
                        Direction.INBOUND,
                        true,
                        "",
                        List.of());
        return new PeerStatus(
                new ConnectionId(1),
                info,
                Instant.EPOCH,
                OptionalLong.empty(),
                Optional.empty(),
                Optional.of(Duration.ofSeconds(secondsAhead)),
                1,
                0);
    }
}
