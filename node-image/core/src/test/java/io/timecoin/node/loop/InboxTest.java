package io.timecoin.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.accounts.FairQueue;
import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.chain.Transaction;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.crypto.Hash;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.Direction;
import io.timecoin.node.peers.api.PeerEvent;
import io.timecoin.node.wire.ConsensusMessage.BlockVote;
import io.timecoin.node.wire.Encoding;
import io.timecoin.node.wire.Message;
import io.timecoin.node.wire.TransactionMessage.TransactionBroadcast;
import io.timecoin.node.wire.WireLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class InboxTest {
    private static final ConnectionId VOTER = new ConnectionId(1);
    private static final ConnectionId FAULTY = new ConnectionId(2);
    private static final Message PAYMENT = new TransactionBroadcast(new Transaction(1, List.of(), List.of(), 0, 0));
    private static final Message VOTE = new BlockVote(Hash.ZERO, 1, "", Bytes.EMPTY, false, Optional.empty());
    private static final Duration COSTLY = FairQueue.QUANTUM.multipliedBy(10);
    private static final Duration CHEAP = FairQueue.QUANTUM.dividedBy(50);

    private long nanos;
    private final LoopClock clock =
            new LoopClock() {
                @Override
                public Instant now() {
                    return Instant.EPOCH;
                }

                @Override
                public long nanoTime() {
                    return nanos;
                }
            };
    private final Inbox inbox = new Inbox(clock);

    @Test
    void cheapEventsKeepTheirOrderOfArrival() {
        connect(VOTER, WireLimits.LINE_BYTES);
        connect(FAULTY, WireLimits.UNTRUSTED_LINE_BYTES);
        List<NodeEvent> events =
                List.of(from(FAULTY, VOTE), from(VOTER, PAYMENT), from(FAULTY, PAYMENT), from(VOTER, VOTE));
        events.forEach(inbox::add);

        assertThat(handle(events.size(), CHEAP)).isEqualTo(events);
    }

    @Test
    void aVoteWaitsForOneCostlyMessageOfAnotherVoterAtMost() {
        connect(VOTER, WireLimits.LINE_BYTES);
        connect(FAULTY, WireLimits.LINE_BYTES);
        Collections.nCopies(16, from(FAULTY, VOTE)).forEach(inbox::add);
        inbox.add(from(VOTER, VOTE));

        assertThat(handle(2, COSTLY)).endsWith(from(VOTER, VOTE));
        assertThat(handle(15, COSTLY)).containsOnly(from(FAULTY, VOTE));
        assertThat(inbox.size()).isZero();
    }

    @Test
    void aVoteOvertakesThePaymentsOfItsSenderButTheEndOfTheConnectionDoesNot() {
        connect(VOTER, WireLimits.LINE_BYTES);
        NodeEvent end = new NodeEvent.Peers(new PeerEvent.ConnectionClosed(VOTER, "closed"));
        NodeEvent payment = from(VOTER, PAYMENT);
        List.of(payment, payment, payment, payment, from(VOTER, VOTE), end).forEach(inbox::add);

        assertThat(handle(6, COSTLY)).containsExactly(payment, from(VOTER, VOTE), payment, payment, payment, end);
    }

    @Test
    void allUnknownPeersTogetherGetTheTimeOfOneVoterAndShareItEqually() {
        connect(VOTER, WireLimits.LINE_BYTES);
        List<ConnectionId> unknown = LongStream.range(10, 20).mapToObj(ConnectionId::new).toList();
        unknown.forEach(id -> connect(id, WireLimits.UNTRUSTED_LINE_BYTES));
        unknown.forEach(id -> Collections.nCopies(16, from(id, PAYMENT)).forEach(inbox::add));
        Collections.nCopies(16, from(VOTER, PAYMENT)).forEach(inbox::add);

        List<NodeEvent> handled = handle(20, COSTLY);

        assertThat(handled).filteredOn(from(VOTER, PAYMENT)::equals).hasSize(10);
        assertThat(handled).containsAll(unknown.stream().map(id -> from(id, PAYMENT)).toList());
    }

    @Test
    void peersThatKeepReconnectingDoNotStarveOneThatStays() {
        connect(VOTER, WireLimits.UNTRUSTED_LINE_BYTES);
        Collections.nCopies(3, from(VOTER, PAYMENT)).forEach(inbox::add);
        List<NodeEvent> handled = new ArrayList<>(handle(1, COSTLY));

        for (long i = 10; i < 40; i++) {
            ConnectionId id = new ConnectionId(i);
            inbox.add(opened(id));
            inbox.add(from(id, PAYMENT));
            inbox.add(new NodeEvent.Peers(new PeerEvent.ConnectionClosed(id, "closed")));
            for (int taken = 0; taken < 3; taken++) {
                NodeEvent next = new InboxReader(inbox).next();
                handled.add(next);
                inbox.charge(next instanceof NodeEvent.Peers(PeerEvent.MessageReceived _) ? COSTLY.toNanos() : 0);
            }
        }

        assertThat(handled).filteredOn(from(VOTER, PAYMENT)::equals).hasSize(3);
    }

    @Test
    void deferredEventsAreLookedAheadOnce() {
        connect(VOTER, WireLimits.LINE_BYTES);
        Collections.nCopies(10, from(VOTER, PAYMENT)).forEach(inbox::add);
        handle(2, COSTLY);

        assertThat(inbox.lookAhead()).hasSize(8);
        assertThat(inbox.lookAhead()).isEmpty();
    }

    private static NodeEvent opened(ConnectionId id) {
        return new NodeEvent.Peers(
                new PeerEvent.ConnectionOpened(id, Direction.INBOUND, new PeerAddress("peer", 1), Bytes.EMPTY));
    }

    private void connect(ConnectionId id, int lineBytes) {
        inbox.add(opened(id));
        handle(1, Duration.ZERO);
        inbox.performed(new NodeAction.HandshakeDone(id, lineBytes, Encoding.CBOR, Optional.empty()));
    }

    private static NodeEvent from(ConnectionId id, Message message) {
        return new NodeEvent.Peers(new PeerEvent.MessageReceived(id, message));
    }

    private List<NodeEvent> handle(int count, Duration each) {
        List<NodeEvent> handled = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            handled.add(new InboxReader(inbox).next());
            inbox.charge(each.toNanos());
        }
        return handled;
    }

    @Test
    void theDelayIsTheAgeOfTheOldestEntry() {
        nanos = 2;
        inbox.add(new NodeEvent.Started());
        nanos = 7;
        inbox.add(new NodeEvent.Started());

        assertThat(inbox.delay()).isEqualTo(Duration.ofNanos(5));
    }
}
