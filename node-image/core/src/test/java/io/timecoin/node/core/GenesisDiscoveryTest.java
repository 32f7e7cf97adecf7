package io.timecoin.node.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.chain.Genesis;
import io.timecoin.node.chain.TestGenesis;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEffect;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.core.event.NodeReport;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Ed25519;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.Direction;
import io.timecoin.node.peers.api.LocalNode;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.peers.api.PeerSettings;
import io.timecoin.node.peers.handshake.DialerMessages;
import io.timecoin.node.wire.Capability;
import io.timecoin.node.wire.ConnectionMessage.Ack;
import io.timecoin.node.wire.GenesisMessage.GenesisText;
import io.timecoin.node.wire.GenesisMessage.GetGenesis;
import io.timecoin.node.wire.Message;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GenesisDiscoveryTest {
    private static final Instant NOW = Instant.parse("2026-12-01T00:00:00Z");
    private static final ConnectionId PEER = new ConnectionId(1);
    private static final Genesis GENESIS = TestGenesis.ofFour();

    private final Ed25519 signatures = new Ed25519();
    private final GenesisDiscovery search =
            new GenesisDiscovery(PeerSettings.defaults(), node(1, GENESIS.hash(), List.of()), signatures);

    private LocalNode node(int seed, Hash genesis, List<String> capabilities) {
        byte[] key = new byte[Ed25519.SEED_LENGTH];
        key[0] = (byte) seed;
        return new LocalNode(
                signatures.signer(Bytes.of(key)),
                "node-" + seed,
                "1.1.0",
                "Testnet",
                genesis,
                seed,
                capabilities,
                Optional.empty());
    }

    /** Connects a peer with these capabilities. */
    private List<NodeEffect> connect(List<String> capabilities) {
        DialerMessages peer = new DialerMessages(node(2, GENESIS.hash(), capabilities), signatures);
        Bytes nonce = Bytes.of(new byte[32]);
        step(new PeerEvent.ConnectionOpened(PEER, Direction.INBOUND, PeerAddress.parse("192.0.2.1:5000"), nonce));
        Ack answer = sent(receive(peer.opening(nonce))).stream().map(Ack.class::cast).findFirst().orElseThrow();
        return receive(peer.proof(nonce, answer.node().orElseThrow()));
    }

    private List<NodeEffect> receive(Message message) {
        return step(new PeerEvent.MessageReceived(PEER, message));
    }

    private List<NodeEffect> step(PeerEvent event) {
        return search.step(new NodeEvent.Peers(event), NOW);
    }

    private static List<Message> sent(List<NodeEffect> effects) {
        return effects.stream()
                .filter(NodeAction.Send.class::isInstance)
                .map(effect -> ((NodeAction.Send) effect).message())
                .toList();
    }

    @Test
    void itAsksAPeerThatCanTellAndTakesWhatHasTheHash() {
        assertThat(sent(connect(List.of(Capability.GENESIS)))).contains(new GetGenesis());

        List<NodeEffect> effects = receive(GenesisText.of(GENESIS.toJson()));

        assertThat(search.found()).contains(GENESIS);
        assertThat(effects).containsExactly(new NodeEffect.Restart());
    }

    @Test
    void aPeerOfAReleaseThatDoesNotKnowTheQuestionIsNotAsked() {
        assertThat(sent(connect(List.of(Capability.CONSENSUS)))).doesNotContain(new GetGenesis());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "another network"})
    void nothingElseIsTaken(String told) {
        connect(List.of(Capability.GENESIS));
        String settings = told.equals("another network") ? GENESIS.toJson().replace(GENESIS.network(), told) : told;

        List<NodeEffect> effects = receive(GenesisText.of(settings));

        assertThat(search.found()).isEmpty();
        assertThat(effects).singleElement().isInstanceOf(NodeReport.MessageRefused.class);
    }
}
