package io.timecoin.node.peers.handshake;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.peers.RunningTable;
import io.timecoin.node.peers.api.CloseReason;
import io.timecoin.node.peers.api.ConfiguredPeer;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.peers.api.PeerReport.RefusedByPeer;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.node.wire.Capability;
import io.timecoin.node.wire.ConnectionMessage.Ack;
import io.timecoin.node.wire.ConnectionMessage.Refusal;
import io.timecoin.node.wire.LineFault;
import io.timecoin.node.wire.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which dialers receive the reason for a refused handshake, and how they handle it. */
class RefusalsTest {
    private static final PeerAddress SEED = PeerAddress.parse("10.0.0.1:24100");

    private final Actors actors = new Actors();
    private final RunningTable acceptor = actors.table(actors.highest);

    @Test
    void aDialerWithAnotherGenesisLearnsWhyAndWhatToDo() {
        RunningTable dialer = dialling(ofAnotherChain(Capability.REFUSALS));
        ConnectionId id = dialer.connected(SEED);

        answersTo(dialer.sent(id).getFirst()).forEach(answer -> dialer.receive(id, answer));

        assertThat(dialer.closed(id)).contains(CloseReason.REFUSED_BY_PEER);
        assertThat(dialer.all(RefusedByPeer.class).getFirst().detail()).endsWith("expected " + Actors.GENESIS);
        assertThat(dialer.refusal().orElseThrow().summary())
                .startsWith(SEED + " refuses it with WRONG_GENESIS: ")
                .contains("join string");
    }

    @Test
    void olderNodesAndReferenceNodesGetNoRefusal() {
        assertThat(answersTo(opening(ofAnotherChain(Capability.COMPACT)))).isEmpty();
        assertThat(answersTo(Actors.referenceHandshake("othernet"))).isEmpty();
    }

    @Test
    void aBannedAddressGetsNoRefusal() {
        for (int i = 0; i < PeerSettings.defaults().bans().faults(); i++) {
            acceptor.receiveBadLine(acceptor.accept("10.0.0.2:50000"), LineFault.NOT_JSON);
        }

        assertThat(answersTo(opening(ofAnotherChain(Capability.REFUSALS)))).isEmpty();
    }

    @Test
    void anAddressOverItsLimitGetsNoRefusal() {
        for (int i = 0; i < PeerSettings.defaults().slots().unknownPeersPerAddress(); i++) {
            actors.dialIn(acceptor, actors.node("follower-" + i, 1), "10.0.0.2:50000");
        }

        assertThat(answersTo(opening(ofAnotherChain(Capability.REFUSALS)))).isEmpty();
    }

    @Test
    void refusalDetailIsEscapedAndOmittedFromTheStatus() {
        RunningTable dialer = dialling(actors.lowest);

        dialer.receive(dialer.connected(SEED), refusal("halted", "halted\n\u001b[2J"));

        RefusedByPeer said = dialer.refusal().orElseThrow();
        assertThat(said.detail()).isEqualTo("halted??[2J");
        assertThat(said.summary()).contains("UNKNOWN").doesNotContain("halted");
    }

    @Test
    void aRefusalNeitherStopsTheDialsNorOutlastsASuccess() {
        RunningTable dialer = dialling(actors.lowest);
        dialer.receive(dialer.connected(SEED), refusal("SELF_CONNECTION", ""));
        dialer.forgetEffects();

        dialer.pass(Duration.ofSeconds(13));
        assertThat(dialer.dials()).containsExactly(SEED);
        actors.answerDial(dialer, SEED, actors.highest);

        assertThat(dialer.refusal()).isEmpty();
    }

    private RunningTable dialling(LocalNode node) {
        RunningTable table = actors.table(node);
        table.configure(new ConfiguredPeer(Optional.empty(), SEED, ""));
        return table;
    }

    private List<Message> answersTo(Message opening) {
        ConnectionId id = acceptor.accept("10.0.0.2:50000");
        acceptor.receive(id, opening);
        assertThat(acceptor.closed(id)).isPresent();
        return acceptor.sent(id);
    }

    private Message opening(LocalNode node) {
        return actors.rulesOf(node).opening(Hash.ZERO.bytes());
    }

    private LocalNode ofAnotherChain(String capability) {
        return new LocalNode(
                actors.lowest.signer(),
                "lost",
                "1.3.0",
                "Testnet",
                Hash.ZERO,
                Actors.START,
                List.of(capability),
                Optional.empty());
    }

    private static Ack refusal(String reason, String detail) {
        return new Ack("Refused", Optional.empty(), Optional.empty(), Optional.of(new Refusal(reason, detail)));
    }
}
