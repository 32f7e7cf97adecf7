package io.timecoin.node.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Transaction;
import io.timecoin.node.chain.TxOutput;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.net.RecordingListener.Heard.Closed;
import io.timecoin.node.net.RecordingListener.Heard.Opened;
import io.timecoin.node.net.RecordingListener.Heard.Received;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.wire.ConnectionMessage.Ping;
import io.timecoin.node.wire.Encoding;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.TransactionMessage.TransactionBroadcast;
import io.timecoin.node.wire.WireLimits;
import io.timecoin.node.wire.codec.MessageCodec;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** However long a peer's line takes to parse, the node reads the votes of the others meanwhile. */
class LongLinesTest {
    private static final MessageCodec CODEC = new MessageCodec();
    private static final Message VOTE = new Ping(1, 2);
    private static final Message PROPOSAL = ofScripts(1, 100_000);
    private static final Message LONG = ofScripts(2, WireLimits.SCRIPT_BYTES);

    private record Voter(ConnectionId id, Socket socket) {
        void send(Message... messages) throws IOException {
            for (Message message : messages) {
                socket.getOutputStream().write(Framing.frame(CODEC.encode(message, Encoding.CBOR), Encoding.CBOR));
            }
        }
    }

    private final RecordingListener heard = new RecordingListener();

    /** The work of the parser's thread, which the test runs. */
    private final BlockingQueue<Runnable> background = new LinkedBlockingQueue<>();

    private final PeerNetwork network = new PeerNetwork(ListeningNetwork.settings(), CODEC, heard, background::add);
    private final List<Voter> voters = new ArrayList<>();

    private static Message ofScripts(int count, int bytes) {
        List<TxOutput> outputs = Collections.nCopies(count, new TxOutput(0, Bytes.of(new byte[bytes])));
        return new TransactionBroadcast(new Transaction(1, List.of(), outputs, 0, 0));
    }

    @BeforeEach
    void connectTwoVoters() throws Exception {
        InetSocketAddress address = network.listen();
        for (int i = 0; i < 2; i++) {
            Socket socket = ListeningNetwork.dial(address);
            ConnectionId id = heard.next(Opened.class).id();
            network.handshakeDone(id, WireLimits.LINE_BYTES, Encoding.CBOR, Optional.empty());
            voters.add(new Voter(id, socket));
        }
        CountDownLatch applied = new CountDownLatch(1);
        network.batch(applied::countDown);
        applied.await();
    }

    @AfterEach
    void close() throws IOException {
        for (Voter voter : voters) {
            voter.socket().close();
        }
        network.shutdown();
    }

    @Test
    void theMessagesOfAnotherPeerOvertakeALongLineAndThoseOfItsSenderDoNot() throws Exception {
        Voter sender = voters.getFirst();
        Voter other = voters.getLast();
        sender.send(LONG, VOTE);
        Runnable parse = background.take();

        other.send(PROPOSAL, VOTE);
        assertThat(heard.next(Received.class)).isEqualTo(new Received(other.id(), PROPOSAL));
        assertThat(heard.next(Received.class)).isEqualTo(new Received(other.id(), VOTE));

        parse.run();
        assertThat(heard.next(Received.class)).isEqualTo(new Received(sender.id(), LONG));
        assertThat(heard.next(Received.class)).isEqualTo(new Received(sender.id(), VOTE));
    }

    @Test
    void aLineWhoseConnectionHasEndedIsDroppedAndFreesTheParser() throws Exception {
        Voter gone = voters.getFirst();
        Voter other = voters.getLast();
        gone.send(LONG);
        Runnable parse = background.take();
        gone.socket().close();
        assertThat(heard.next(Closed.class).id()).isEqualTo(gone.id());

        parse.run();
        other.send(LONG);
        background.take().run();

        assertThat(heard.next(Received.class)).isEqualTo(new Received(other.id(), LONG));
    }
}
