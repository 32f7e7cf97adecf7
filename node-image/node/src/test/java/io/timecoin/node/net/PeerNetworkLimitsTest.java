package io.timecoin.node.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.chain.Transaction;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.net.RecordingListener.Heard.Closed;
import io.timecoin.node.net.RecordingListener.Heard.Opened;
import io.timecoin.node.net.RecordingListener.Heard.Refused;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.wire.ConnectionMessage.GetPeers;
import io.timecoin.node.wire.ConnectionMessage.PeersResponse;
import io.timecoin.node.wire.ConnectionMessage.Ping;
import io.timecoin.node.wire.ConsensusMessage.BlockVote;
import io.timecoin.node.wire.Encoding;
import io.timecoin.node.wire.LineFault;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.TransactionMessage.TransactionBroadcast;
import io.timecoin.node.wire.WireLimits;
import io.timecoin.node.wire.codec.MessageCodec;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Per-peer resource limits, and what happens to a peer that exceeds them. */
class PeerNetworkLimitsTest extends ListeningNetwork {
    /** A buffer grows in powers of two, so this is enough for a line of up to 1 MB and one of a quarter. */
    private static final int MAX_UNFINISHED_BYTES = 5 << 18;

    private static final int UNHANDLED = ReadAccounts.SHARE_BYTES / ReadAccounts.MESSAGE_BYTES;

    @Test
    void aPeerThatDoesNotReadIsDroppedWhenItsQueueIsFull() throws Exception {
        PeerNetwork small = network(settings(1L << 20, Duration.ofMinutes(10), 10));
        try (Socket peer = dial(small.listen())) {
            Opened opened = heard.next(Opened.class);

            Message large = new PeersResponse(Collections.nCopies(900, "10.0.0.1:24100"));
            for (int i = 0; i < 2_000; i++) {
                small.send(opened.id(), large);
            }

            Closed closed = heard.next(Closed.class);
            assertThat(closed.id()).isEqualTo(opened.id());
            assertThat(closed.reason()).startsWith("the peer reads too slowly");
            assertThat(peer.isConnected()).isTrue();
        }
    }

    @Test
    void aPeerThatDoesNotReadIsDroppedAfterTheWriteDeadline() throws Exception {
        PeerNetwork impatient = network(settings(1L << 26, Duration.ofMillis(100), 10));
        try (Socket peer = dial(impatient.listen())) {
            Opened opened = heard.next(Opened.class);

            Message large = new PeersResponse(Collections.nCopies(900, "10.0.0.1:24100"));
            for (int i = 0; i < 2_000; i++) {
                impatient.send(opened.id(), large);
            }

            assertThat(heard.next(Closed.class).reason()).startsWith("the peer has not read for PT0.1S");
            assertThat(peer.isConnected()).isTrue();
        }
    }

    @Test
    void ofPeersThatAskAndDoNotReadTheOneThatHoldsMostGivesWay() throws Exception {
        NetworkSettings usual = settings(64L << 20, TableNode.LIMIT, 10);
        PeerNetwork narrow =
                network(
                        new NetworkSettings(
                                usual.listen(),
                                usual.connectTimeout(),
                                usual.writeDeadline(),
                                usual.closeDeadline(),
                                usual.maxInbound(),
                                usual.maxInboundPerAddress(),
                                usual.maxUnfinishedBytes(),
                                8L << 20,
                                usual.maxQueuedBytes(),
                                usual.maxQueuedMessages()));
        InetSocketAddress narrowAddress = narrow.listen();
        Message answer = new PeersResponse(Collections.nCopies(1_000, "h".repeat(200)));
        try (Socket greedy = new Socket(narrowAddress.getAddress(), narrowAddress.getPort());
                Socket other = new Socket(narrowAddress.getAddress(), narrowAddress.getPort())) {
            ConnectionId first = heard.next(Opened.class).id();
            ConnectionId second = heard.next(Opened.class).id();

            assertThat(greedy.isConnected()).as("and reads nothing").isTrue();
            narrow.send(second, answer);
            for (int i = 0; i < 100; i++) {
                narrow.send(first, answer);
            }

            assertThat(heard.next(Closed.class).id()).isEqualTo(first);
            assertThat(narrow.stats().dropped(DropReason.QUEUE_FULL)).isEqualTo(1);
            narrow.send(second, new Ping(1, 2));
            BufferedReader reader = new BufferedReader(new InputStreamReader(other.getInputStream(), UTF_8));
            assertThat(reader.readLine()).startsWith("{\"PeersResponse\"");
            assertThat(reader.readLine()).isEqualTo(PING);
        }
    }

    @Test
    void aVoteIsNotQueuedBehindItsOwnCopy() throws Exception {
        Message filler = new PeersResponse(Collections.nCopies(1_000, "h".repeat(200)));
        Message vote = new BlockVote(Hash.ZERO, 1, "voter", Bytes.EMPTY, true, Optional.empty());
        try (Socket slow = dial()) {
            ConnectionId id = heard.next(Opened.class).id();
            CountDownLatch queued = new CountDownLatch(1);
            // More than fits in the kernel's buffers.
            Collections.nCopies(80, filler).forEach(message -> network.send(id, message));
            Collections.nCopies(10, vote).forEach(copy -> network.send(id, copy));
            network.send(id, new Ping(1, 2));
            network.batch(queued::countDown);
            queued.await();

            assertThat(reader(slow).lines().takeWhile(line -> !line.equals(PING)))
                    .filteredOn(line -> line.startsWith("{\"BlockVote\""))
                    .hasSize(1);
        }
    }

    @Test
    void sixteenMessagesOfAPeerWaitAtMostAndTheRestComesLater() throws Exception {
        heard.beBusy();
        try (Socket flood = dial();
                Socket other = dial()) {
            write(flood, (PING + "\n").repeat(1_000));
            heard.next(Opened.class);
            heard.next(Opened.class);
            for (int i = 0; i < UNHANDLED; i++) {
                assertThat(heard.nextMessage()).isEqualTo(new Ping(1, 2));
            }

            write(other, "\"GetPeers\"\n");

            assertThat(heard.nextMessage()).as("nothing else in between").isEqualTo(new GetPeers());
            heard.workOff();
            for (int i = UNHANDLED; i < 1_000; i++) {
                assertThat(heard.nextMessage()).isEqualTo(new Ping(1, 2));
            }
        }
    }

    @Test
    void moreSmallPaymentsOfAPeerMayWaitThanOtherMessages() throws Exception {
        Message payment = new TransactionBroadcast(new Transaction(1, List.of(), List.of(), 0, 0));
        int waiting = ReadAccounts.SHARE_BYTES / ReadAccounts.PAYMENT_BYTES;
        heard.beBusy();
        try (Socket flood = dial();
                Socket other = dial()) {
            heard.next(Opened.class);
            heard.next(Opened.class);
            write(flood, (new String(new MessageCodec().encode(payment), UTF_8) + "\n").repeat(2 * waiting));
            for (int i = 0; i < waiting; i++) {
                assertThat(heard.nextMessage()).isEqualTo(payment);
            }
            write(other, "\"GetPeers\"\n");
            assertThat(heard.nextMessage()).as("nothing else in between").isEqualTo(new GetPeers());

            heard.workOff();

            for (int i = 0; i < waiting; i++) {
                assertThat(heard.nextMessage()).isEqualTo(payment);
            }
        }
    }

    @Test
    void aVotersUnfinishedBlockOutlastsTheShorterLinesOfOtherPeers() throws Exception {
        PeerNetwork small = network(settings(1L << 20, Duration.ofMinutes(1), 10));
        InetSocketAddress smallAddress = small.listen();
        try (Socket voter = dial(smallAddress);
                Socket unknown = dial(smallAddress)) {
            ConnectionId voterId = heard.next(Opened.class).id();
            ConnectionId unknownId = heard.next(Opened.class).id();
            small.handshakeDone(voterId, WireLimits.LINE_BYTES, Encoding.JSON, Optional.empty());
            small.handshakeDone(unknownId, WireLimits.UNTRUSTED_LINE_BYTES, Encoding.JSON, Optional.empty());

            write(voter, PING + "\n" + "x".repeat(MAX_UNFINISHED_BYTES * 2 / 3));
            heard.nextMessage();
            write(unknown, PING + "\n" + "x".repeat(MAX_UNFINISHED_BYTES / 3));
            heard.nextMessage();

            assertThat(heard.next(Refused.class)).isEqualTo(new Refused(unknownId, LineFault.NO_ROOM));
        }
    }

    @Test
    void aBusyNodeMakesItsPeersWaitAndThenReadsEverything() throws Exception {
        try (SocketChannel peer = SocketChannel.open(address())) {
            heard.next(Opened.class);
            heard.beBusy();
            peer.configureBlocking(false);
            ByteBuffer lines = ByteBuffer.wrap((PING + "\n").repeat(10_000).getBytes(UTF_8));
            long sent = writeUntilItBlocks(peer, lines);

            heard.workOff();

            for (long i = 0; i < sent / (PING.length() + 1); i++) {
                assertThat(heard.nextMessage()).isEqualTo(new Ping(1, 2));
            }
        }
    }

    @Test
    void aFloodFromOneAddressIsTurnedAwayAndTheSlotsComeBack() throws Exception {
        PeerNetwork narrow = network(settings(1L << 20, Duration.ofMinutes(1), 3));
        InetSocketAddress narrowAddress = narrow.listen();
        List<Socket> flood = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            flood.add(dial(narrowAddress));
        }
        for (int i = 0; i < 3; i++) {
            heard.next(Opened.class);
        }
        for (Socket socket : flood.subList(3, 10)) {
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
        assertThat(narrow.stats().rejected()).isEqualTo(7);

        flood.getFirst().close();
        heard.next(Closed.class);
        flood.add(dial(narrowAddress));

        heard.next(Opened.class);
        for (Socket socket : flood) {
            socket.close();
        }
    }

    @Test
    void ofManyLinesThatNeverEndTheLongestGivesWay() throws Exception {
        PeerNetwork small = network(settings(1L << 20, Duration.ofMinutes(1), 10));
        InetSocketAddress smallAddress = small.listen();
        List<Socket> peers = new ArrayList<>();
        List<ConnectionId> ids = new ArrayList<>();
        for (int share : List.of(2, 6, 2)) {
            Socket peer = dial(smallAddress);
            peers.add(peer);
            ConnectionId id = heard.next(Opened.class).id();
            ids.add(id);
            write(peer, PING + "\n");
            heard.nextMessage();
            small.handshakeDone(id, WireLimits.LINE_BYTES, Encoding.JSON, Optional.empty());
            write(peer, "x".repeat(MAX_UNFINISHED_BYTES * share / 12));
        }

        assertThat(heard.next(Refused.class)).isEqualTo(new Refused(ids.get(1), LineFault.NO_ROOM));
        assertThat(heard.isEmpty()).isTrue();
        for (Socket peer : peers) {
            peer.close();
        }
    }

    private static NetworkSettings settings(long maxQueuedBytes, Duration writeDeadline, int maxInboundPerAddress) {
        NetworkSettings defaults = settings();
        return new NetworkSettings(
                defaults.listen(),
                defaults.connectTimeout(),
                writeDeadline,
                Duration.ofMillis(200),
                defaults.maxInbound(),
                maxInboundPerAddress,
                MAX_UNFINISHED_BYTES,
                Long.MAX_VALUE,
                maxQueuedBytes,
                defaults.maxQueuedMessages());
    }

    private static long writeUntilItBlocks(SocketChannel peer, ByteBuffer lines) throws IOException {
        long sent = 0;
        while (true) {
            int written = peer.write(lines);
            if (written == 0 && lines.hasRemaining()) {
                return sent;
            }
            sent += written;
            if (!lines.hasRemaining()) {
                lines.rewind();
            }
        }
    }
}
