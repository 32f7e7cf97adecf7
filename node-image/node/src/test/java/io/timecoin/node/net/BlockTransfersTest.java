package io.timecoin.node.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.net.RecordingListener.Heard.Closed;
import io.timecoin.node.net.RecordingListener.Heard.Opened;
import io.timecoin.node.net.RecordingListener.Heard.Received;
import io.timecoin.node.net.RecordingListener.Heard.Refused;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.wire.BlockMessage.GetBlocks;
import io.timecoin.node.wire.ConnectionMessage.GetPeers;
import io.timecoin.node.wire.ConnectionMessage.Ping;
import io.timecoin.node.wire.Encoding;
import io.timecoin.node.wire.LineFault;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.TransactionMessage.TransactionBroadcast;
import io.timecoin.node.wire.WireLimits;
import io.timecoin.node.wire.codec.MessageCodec;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Honest peers keep their connections, however many of them transfer full blocks at once. */
class BlockTransfersTest extends ListeningNetwork {
    private static final int PEERS = 10;
    private static final MessageCodec CODEC = new MessageCodec();
    private static final Message REQUEST = new GetBlocks(1, 2);

    /** As long as a full block, and cheaper to encode. */
    private static final Message BLOCK =
            new TransactionBroadcast(
                    new Transaction(
                            1,
                            List.of(),
                            Collections.nCopies(4, new TxOutput(0, Bytes.of(new byte[WireLimits.SCRIPT_BYTES]))),
                            0,
                            0));

    private final Map<ConnectionId, Socket> peers = new LinkedHashMap<>();

    @AfterEach
    void closePeers() throws IOException {
        for (Socket peer : peers.values()) {
            peer.close();
        }
    }

    @Test
    void peersThatAskForBlocksAtOnceAreAnsweredInTurn() throws Exception {
        heard.beBusy();
        for (int i = 0; i < PEERS; i++) {
            dialAsVoter();
        }
        List<ConnectionId> askers = List.copyOf(peers.keySet());
        for (int i = 0; i < PEERS; i++) {
            send(askers.get(i), REQUEST, new GetPeers());
            if (i < AnswerAccounts.ANSWERS_OF_VOTERS) {
                assertThat(heard.nextMessage()).isEqualTo(REQUEST);
                network.send(askers.get(i), BLOCK);
            }
            assertThat(heard.nextMessage()).as("overtakes a request that waits").isEqualTo(new GetPeers());
        }

        for (int i = 0; i < PEERS; i++) {
            DataInputStream in = new DataInputStream(socket(askers.get(i)).getInputStream());
            assertThat(in.readByte()).isEqualTo(Framing.MARK);
            in.skipNBytes(in.readInt());
            heard.handleOldestRequest();
            if (i + AnswerAccounts.ANSWERS_OF_VOTERS < PEERS) {
                ConnectionId next = askers.get(i + AnswerAccounts.ANSWERS_OF_VOTERS);
                assertThat(heard.next(Received.class)).isEqualTo(new Received(next, REQUEST));
                network.send(next, BLOCK);
            }
        }

        assertThat(heard.isEmpty()).isTrue();
    }

    @Test
    void aVoterIsReadWhileItsRequestsWaitAndARepeatedOneIsAnsweredOnce() throws Exception {
        ConnectionId voter = dialAsVoter();
        Message second = new GetBlocks(3, 4);
        heard.beBusy();

        send(voter, REQUEST, second, second, new Ping(1, 2));
        assertThat(List.of(heard.nextMessage(), heard.nextMessage())).containsExactly(REQUEST, new Ping(1, 2));
        heard.workOff();
        assertThat(heard.nextMessage()).isEqualTo(second);

        send(voter, REQUEST);
        assertThat(heard.nextMessage()).isEqualTo(REQUEST);
    }

    @ParameterizedTest
    @EnumSource
    void linesThatDoNotFitAreSkippedAndTheirSendersAreReadOn(Encoding encoding) throws Exception {
        Message empty = new TransactionBroadcast(new Transaction(1, List.of(), List.of(), 0, 0));
        String json = new String(CODEC.encode(empty), UTF_8);
        byte[] line = encoding == Encoding.CBOR ? frame(BLOCK) : (json + " ".repeat(4_000_000) + "\n").getBytes(UTF_8);
        for (int i = 0; i < PEERS; i++) {
            dialAsVoter();
        }
        for (Socket peer : peers.values()) {
            peer.getOutputStream().write(line, 0, line.length - 1);
        }
        assertThat(heard.next(Refused.class).fault()).isEqualTo(LineFault.NO_ROOM);

        for (Map.Entry<ConnectionId, Socket> peer : peers.entrySet()) {
            peer.getValue().getOutputStream().write(line, line.length - 1, 1);
            send(peer.getKey(), new GetPeers());
        }

        int whole = 0;
        int skipped = 1;
        for (int ended = 0; ended < PEERS; ) {
            switch (heard.next(RecordingListener.Heard.class)) {
                case Received(_, GetPeers _) -> ended++;
                case Received _ -> whole++;
                case Refused(_, LineFault fault) when fault == LineFault.NO_ROOM -> skipped++;
                case RecordingListener.Heard other -> throw new AssertionError(other);
            }
        }
        assertThat(whole).isGreaterThanOrEqualTo(5).isEqualTo(PEERS - skipped);
    }

    /** Answers with payments need no room, so a voter that does not read can collect any number. */
    @Test
    void aVoterThatHoardsAnswersIsDroppedAndNotThePeersThatSync() throws Exception {
        ConnectionId voter = dialAsVoter();
        List<ConnectionId> syncing =
                List.of(dialWithLimit(WireLimits.UNTRUSTED_LINE_BYTES), dialWithLimit(WireLimits.UNTRUSTED_LINE_BYTES));
        // Broadcasts are charged to nobody. These fill the kernel's buffers, which could take a whole answer.
        network.sendAll(peers.keySet(), BLOCK);
        network.sendAll(peers.keySet(), BLOCK);
        syncing.forEach(peer -> network.send(peer, BLOCK));

        for (long sent = 0; sent < settings().maxAnswerBytes(); sent += AnswerAccounts.ANSWER_BYTES) {
            network.send(voter, BLOCK);
        }

        assertThat(heard.next(Closed.class).id()).isEqualTo(voter);
    }

    private ConnectionId dialAsVoter() throws Exception {
        return dialWithLimit(WireLimits.LINE_BYTES);
    }

    private ConnectionId dialWithLimit(int lineBytes) throws Exception {
        Socket peer = dial();
        ConnectionId id = heard.next(Opened.class).id();
        peers.put(id, peer);
        network.handshakeDone(id, lineBytes, Encoding.CBOR, Optional.empty());
        CountDownLatch applied = new CountDownLatch(1);
        network.batch(applied::countDown);
        applied.await();
        return id;
    }

    private Socket socket(ConnectionId id) {
        return Objects.requireNonNull(peers.get(id));
    }

    private void send(ConnectionId from, Message... messages) throws IOException {
        for (Message message : messages) {
            socket(from).getOutputStream().write(frame(message));
        }
    }

    private static byte[] frame(Message message) {
        return Framing.frame(CODEC.encode(message, Encoding.CBOR), Encoding.CBOR);
    }
}
