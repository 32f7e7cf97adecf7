package io.timecoin.node.peers.handshake;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.peers.RunningTable;
import io.timecoin.node.peers.api.CloseReason;
import io.timecoin.node.peers.api.ConfiguredPeer;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.peers.api.PeerEffect;
import io.timecoin.node.peers.api.PeerReport;
import io.timecoin.node.wire.ConnectionMessage.Ack;
import io.timecoin.node.wire.ConnectionMessage.GetPeers;
import io.timecoin.node.wire.ConnectionMessage.Handshake;
import io.timecoin.node.wire.ConnectionMessage.Ping;
import io.timecoin.node.wire.LineFault;
import io.timecoin.node.wire.MasternodeMessage.GetMasternodes;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.NodeHello;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The handshake as {@code HandshakeDriver} runs it, for the dialer and the acceptor. */
class HandshakeTest {
    private final Actors actors = new Actors();
    private final RunningTable acceptor = actors.table(actors.highest);
    private final RunningTable dialer = actors.table(actors.lowest);

    @Test
    void acceptorSendsNothingBeforeTheHandshake() {
        ConnectionId id = acceptor.accept("10.0.0.1:50000");

        assertThat(acceptor.sent(id)).isEmpty();
        assertThat(acceptor.ready()).isEmpty();
    }

    @Test
    void dialerSendsOnlyItsHandshake() {
        ConnectionId id = dialer.connected(Actors.address(actors.highest));

        assertThat(dialer.sent(id)).singleElement().isInstanceOf(Handshake.class);
        assertThat(dialer.ready()).isEmpty();
    }

    @Test
    void acceptorIsReadyOnlyAfterTheDialersProof() {
        ConnectionId id = acceptor.accept("10.0.0.1:50000");
        acceptor.receive(id, actors.rulesOf(actors.lowest).opening(Actors.peerNonce(id)));
        assertThat(acceptor.sent(id)).singleElement().isInstanceOf(Ack.class);
        assertThat(acceptor.ready()).isEmpty();

        NodeHello answer = acceptor.sent(id, Ack.class).getFirst().node().orElseThrow();
        acceptor.receive(id, actors.rulesOf(actors.lowest).proof(Actors.peerNonce(id), answer, new LinkState.Plain()));

        assertThat(acceptor.ready()).containsExactly(id);
        assertThat(acceptor.peer(id).orElseThrow().nodeId()).contains(actors.lowest.id());
        assertThat(acceptor.counters().completed()).isEqualTo(1);
    }

    @Test
    void dialerSendsItsProofBeforeAnyOtherMessage() {
        dialer.configure(Actors.configured(actors.highest));

        ConnectionId id = actors.answerDial(dialer, actors.highest);

        assertThat(dialer.ready()).containsExactly(id);
        assertThat(dialer.sent(id)).extracting(Message::name).containsExactly("Handshake", "Ack", "Ping", "GetPeers");
    }

    @Test
    void handshakeCompletesOnBothSides() {
        dialer.configure(Actors.configured(actors.highest));
        ConnectionId out = dialer.connected(Actors.address(actors.highest));
        ConnectionId in = acceptor.accept("10.0.0.1:50000");

        acceptor.receive(in, dialer.sent(out).getFirst());
        dialer.receive(out, acceptor.sent(in).getFirst());
        acceptor.receive(in, dialer.sent(out).get(1));

        assertThat(dialer.ready()).containsExactly(out);
        assertThat(acceptor.ready()).containsExactly(in);
    }

    @Test
    void wrongMagicIsRefused() {
        Handshake handshake = new Handshake(Bytes.utf8("time"), 1, "Testnet", Optional.empty());

        assertThat(reasonAfter(handshake)).isEqualTo(CloseReason.WRONG_MAGIC);
    }

    @Test
    void wrongProtocolVersionIsRefused() {
        Handshake handshake = new Handshake(Handshake.MAGIC, 2, "Testnet", Optional.empty());

        assertThat(reasonAfter(handshake)).isEqualTo(CloseReason.WRONG_VERSION);
    }

    @Test
    void wrongNetworkIsRefused() {
        Handshake ours = actors.rulesOf(actors.lowest).opening(Bytes.of(new byte[32]));
        Handshake handshake = new Handshake(ours.magic(), 1, "Mainnet", ours.node());

        assertThat(reasonAfter(handshake)).isEqualTo(CloseReason.WRONG_NETWORK);
    }

    @Test
    void wrongGenesisIsRefused() {
        LocalNode unknownPeer =
                new LocalNode(
                        actors.lowest.signer(),
                        "gold-0",
                        "1.0.0",
                        "Testnet",
                        Hash.ZERO,
                        Actors.START,
                        List.of(),
                        Optional.empty());

        Handshake handshake = actors.rulesOf(unknownPeer).opening(Bytes.of(new byte[32]));

        assertThat(reasonAfter(handshake)).isEqualTo(CloseReason.WRONG_GENESIS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mainnet", "testnet", "Testnet", "Mainnet"})
    void referenceNodeOfAKnownNetworkGetsAnUnsignedAck(String network) {
        ConnectionId id = acceptor.accept("10.0.0.1:50000");

        acceptor.receive(id, Actors.referenceHandshake(network));

        assertThat(acceptor.sent(id)).containsExactly(Actors.plainAck(), new GetPeers());
        assertThat(acceptor.ready()).containsExactly(id);
        assertThat(acceptor.peer(id).orElseThrow().isReference()).isTrue();
    }

    @Test
    void referenceNodeOfAnUnknownNetworkIsRefused() {
        assertThat(reasonAfter(Actors.referenceHandshake("othernet"))).isEqualTo(CloseReason.WRONG_NETWORK);
    }

    @Test
    void peerConfiguredWithoutAnIdMayBeAReferenceNode() {
        PeerAddress address = new PeerAddress("10.0.0.9", 24100);
        dialer.configure(new ConfiguredPeer(Optional.empty(), address, "old"));
        ConnectionId id = dialer.connected(address);

        dialer.receive(id, new GetMasternodes());
        dialer.receive(id, Actors.plainAck());

        assertThat(dialer.ready()).containsExactly(id);
        assertThat(dialer.peer(id).orElseThrow().name()).isEqualTo("old");
    }

    @Test
    void referenceNodeWithoutAnAckIsReadyAfterTheTimeout() {
        PeerAddress address = new PeerAddress("10.0.0.9", 24100);
        dialer.configure(new ConfiguredPeer(Optional.empty(), address, "old"));
        ConnectionId id = dialer.connected(address);

        dialer.pass(Duration.ofSeconds(10));

        assertThat(dialer.ready()).containsExactly(id);
    }

    @Test
    void peerConfiguredWithAnIdMustAuthenticate() {
        dialer.configure(Actors.configured(actors.highest));
        ConnectionId id = dialer.connected(Actors.address(actors.highest));

        dialer.receive(id, Actors.plainAck());

        assertThat(dialer.closed(id)).contains(CloseReason.WRONG_IDENTITY);
    }

    @Test
    void wrongIdentityAtAConfiguredAddressIsRefused() {
        dialer.configure(Actors.configured(actors.highest));

        ConnectionId id = actors.answerDial(dialer, Actors.address(actors.highest), actors.middle);

        assertThat(dialer.closed(id)).contains(CloseReason.WRONG_IDENTITY);
        assertThat(dialer.ready()).isEmpty();
    }

    @Test
    void impostorIsRefusedInBothDirections() {
        dialer.configure(Actors.configured(actors.highest));
        LocalNode impostor = impostorOf(actors.highest);
        ConnectionId out = actors.answerDial(dialer, Actors.address(actors.highest), impostor);
        ConnectionId in = actors.dialIn(acceptor, impostorOf(actors.lowest));

        assertThat(dialer.closed(out)).contains(CloseReason.BAD_SIGNATURE);
        assertThat(acceptor.closed(in)).contains(CloseReason.BAD_SIGNATURE);
        assertThat(acceptor.ready()).isEmpty();
    }

    @Test
    void replayedProofIsRefused() {
        ConnectionId first = actors.dialIn(acceptor, actors.lowest);
        NodeHello firstAnswer = acceptor.sent(first, Ack.class).getFirst().node().orElseThrow();
        Ack recorded = actors.rulesOf(actors.lowest).proof(Actors.peerNonce(first), firstAnswer, new LinkState.Plain());

        ConnectionId replay = acceptor.accept("10.0.0.66:50000");
        acceptor.receive(replay, actors.rulesOf(actors.lowest).opening(Actors.peerNonce(first)));
        acceptor.receive(replay, recorded);

        assertThat(acceptor.closed(replay)).contains(CloseReason.BAD_SIGNATURE);
        assertThat(acceptor.ready()).containsExactly(first);
    }

    @Test
    void reflectedAckIsRefused() {
        ConnectionId id = acceptor.accept("10.0.0.66:50000");
        acceptor.receive(id, actors.rulesOf(actors.lowest).opening(Actors.peerNonce(id)));

        acceptor.receive(id, acceptor.sent(id, Ack.class).getFirst());

        assertThat(acceptor.closed(id)).contains(CloseReason.BAD_SIGNATURE);
    }

    @Test
    void selfConnectionIsClosedAndNeverRedialed() {
        PeerAddress own = new PeerAddress("other-name-of-mine", 24100);
        dialer.configure(new ConfiguredPeer(Optional.empty(), own, ""));
        ConnectionId out = dialer.connected(own);
        ConnectionId in = dialer.accept("10.0.0.1:50000");

        dialer.receive(in, dialer.sent(out).getFirst());
        dialer.forgetEffects();
        dialer.pass(Duration.ofHours(1));

        assertThat(dialer.counters().closed()).containsEntry(CloseReason.SELF_CONNECTION, 2L);
        assertThat(dialer.counters().refused()).isEqualTo(2);
        assertThat(dialer.dials()).isEmpty();
    }

    @Test
    void messageBeforeTheHandshakeClosesTheConnection() {
        ConnectionId id = acceptor.accept("10.0.0.1:50000");

        acceptor.receive(id, new Ping(1, 2));

        assertThat(acceptor.closed(id)).contains(CloseReason.MESSAGE_BEFORE_HANDSHAKE);
        assertThat(acceptor.sent(id)).isEmpty();
    }

    @Test
    void messageBeforeTheProofClosesTheConnection() {
        ConnectionId id = acceptor.accept("10.0.0.1:50000");
        acceptor.receive(id, actors.rulesOf(actors.lowest).opening(Actors.peerNonce(id)));

        acceptor.receive(id, new Ping(1, 2));

        assertThat(acceptor.closed(id)).contains(CloseReason.MESSAGE_BEFORE_HANDSHAKE);
    }

    @Test
    void malformedOrOversizedLineBeforeTheHandshakeClosesTheConnection() {
        ConnectionId garbage = acceptor.accept("10.0.0.1:50000");
        ConnectionId tooLong = acceptor.accept("10.0.0.1:50001");

        acceptor.receiveBadLine(garbage, LineFault.UNKNOWN_MESSAGE);
        acceptor.receiveBadLine(tooLong, LineFault.TOO_LONG);

        assertThat(acceptor.closed(garbage)).contains(CloseReason.GARBAGE);
        assertThat(acceptor.closed(tooLong)).contains(CloseReason.LINE_TOO_LONG);
    }

    @Test
    void handshakeTimesOutAfterTenSeconds() {
        ConnectionId id = acceptor.accept("10.0.0.1:50000");

        acceptor.pass(Duration.ofMillis(9_999));
        assertThat(acceptor.closed(id)).isEmpty();
        acceptor.pass(Duration.ofMillis(1));

        assertThat(acceptor.closed(id)).contains(CloseReason.HANDSHAKE_TIMEOUT);
        assertThat(acceptor.counters().failed()).isEqualTo(1);
    }

    @Test
    void secondHandshakeIsIgnored() {
        ConnectionId id = actors.dialIn(acceptor, actors.lowest);
        acceptor.forgetEffects();

        acceptor.receive(id, actors.rulesOf(actors.lowest).opening(Actors.peerNonce(id)));

        assertThat(acceptor.all(PeerEffect.class)).isEmpty();
        assertThat(acceptor.ready()).containsExactly(id);
    }

    @Test
    void messagesAfterTheHandshakeAreDelivered() {
        ConnectionId id = actors.dialIn(acceptor, actors.lowest);

        acceptor.receive(id, new GetMasternodes());

        assertThat(acceptor.all(PeerEffect.Deliver.class))
                .containsExactly(new PeerEffect.Deliver(id, new GetMasternodes()));
    }

    @Test
    void peerNameWithControlCharactersIsDropped() {
        ConnectionId id = actors.dialIn(acceptor, actors.node("evil\nname", 1), "10.0.0.1:5000");

        assertThat(acceptor.peer(id).orElseThrow().name()).isEmpty();
    }

    private CloseReason reasonAfter(Handshake handshake) {
        ConnectionId id = acceptor.accept("10.0.0.1:50000");
        acceptor.receive(id, handshake);
        assertThat(acceptor.sent(id)).isEmpty();
        assertThat(acceptor.reported(report -> report instanceof PeerReport.HandshakeFailed)).isTrue();
        return acceptor.closed(id).orElseThrow();
    }

    /** Presents the key of another node and signs with its own. */
    private LocalNode impostorOf(LocalNode victim) {
        return new LocalNode(
                new BorrowedKey(victim.signer().publicKey(), actors.keys.signer("impostor")),
                victim.name(),
                victim.version(),
                victim.network(),
                victim.genesis(),
                victim.startMillis(),
                victim.capabilities(),
                victim.listenAddress());
    }

    @Test
    void aFailedDialOfAPeerWithAConfiguredIdDoesNotCountAsAnUnknownPeer() {
        dialer.configure(Actors.configured(actors.highest));

        actors.answerDial(dialer, Actors.address(actors.highest), actors.middle);

        assertThat(dialer.counters().failed()).isEqualTo(1);
        assertThat(dialer.counters().failedWithUnknownPeers()).isZero();
    }

    @Test
    void aFailedDialOfAnotherAddressCountsAsAnUnknownPeer() {
        dialer.configure(Actors.configured(actors.highest));

        dialer.receiveBadLine(dialer.connected(Actors.address(actors.middle)), LineFault.TOO_LONG);

        assertThat(dialer.counters().failedWithUnknownPeers()).isEqualTo(1);
    }

    @Test
    void whoeverDialsInAndFailsIsAnUnknownPeerWhateverAddressAndIdItShows() {
        acceptor.configure(Actors.configured(actors.lowest));
        ConnectionId id = acceptor.accept(Actors.address(actors.lowest).toString());

        acceptor.receive(id, actors.rulesOf(actors.lowest).opening(Actors.peerNonce(id)));
        acceptor.receiveBadLine(id, LineFault.TOO_LONG);

        assertThat(acceptor.counters().failedWithUnknownPeers()).isEqualTo(1);
    }
}
