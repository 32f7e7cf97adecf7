package io.timecoin.node.peers.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.core.event.NodeAction;
import io.timecoin.node.core.event.NodeAction.Close;
import io.timecoin.node.core.event.NodeAction.Dial;
import io.timecoin.node.core.event.NodeAction.HandshakeDone;
import io.timecoin.node.core.event.NodeAction.Send;
import io.timecoin.node.peers.api.PeerEvent.ConnectionClosed;
import io.timecoin.node.peers.api.PeerEvent.ConnectionOpened;
import io.timecoin.node.peers.api.PeerEvent.DialFailed;
import io.timecoin.node.peers.api.PeerEvent.DialUnanswered;
import io.timecoin.node.peers.api.PeerEvent.MessageReceived;
import io.timecoin.node.peers.api.PeerEvent.PathLost;
import io.timecoin.node.wire.ConnectionMessage.PeersResponse;
import io.timecoin.node.wire.ConnectionMessage.Ping;
import io.timecoin.node.wire.Encoding;
import io.timecoin.node.wire.WireLimits;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What the core may assume of its transport (architecture.md). It runs against the real sockets and the simulated ones.
 */
public abstract class TransportContract {
    /** Messages that a receiver takes in without its node; a close cannot overtake them. */
    private static final int READ_AHEAD = 10;

    /** Far more messages than that. */
    private static final int MANY = 200;

    /** A process with a transport, whose core is the test. */
    protected interface Host {
        PeerAddress address();

        void perform(NodeAction.NetworkAction action);

        /** Waits for the next event, and fails if none comes. */
        PeerEvent next();

        /** Shuts the transport down, as a process does before it exits. */
        void shutDown();
    }

    /** A host whose kernel accepts a connection, and whose process never reads. */
    protected interface FrozenHost {
        PeerAddress address();

        /** Lets no further packet reach the host, which has this many connections. */
        void cutOff(int connections) throws InterruptedException;
    }

    /** One end of a connection. */
    private record End(Host host, ConnectionOpened opened) {
        ConnectionId id() {
            return opened.connection();
        }

        void send(long number) {
            host.perform(new Send(id(), new Ping(number, 0)));
        }

        MessageReceived message(long number) {
            return new MessageReceived(id(), new Ping(number, 0));
        }

        void expect(long number) {
            assertThat(host.next()).isEqualTo(message(number));
        }

        void handshakeDone(Encoding encoding) {
            host.perform(new HandshakeDone(id(), WireLimits.LINE_BYTES, encoding, Optional.empty()));
        }

        void close() {
            host.perform(new Close(id(), CloseReason.DUPLICATE, "a test"));
        }

        boolean isClose(PeerEvent event) {
            return event instanceof ConnectionClosed closed && closed.connection().equals(id());
        }

        void expectClose() {
            assertThat(host.next()).matches(this::isClose, "is the close of " + id());
        }
    }

    private record Connection(End dialer, End acceptor) {}

    private Host one;
    private Host two;
    private End dialer;
    private End acceptor;

    /** Starts a host that listens and has no connections. */
    protected abstract Host start();

    protected abstract FrozenHost startFrozen();

    @BeforeEach
    void connectTwoHosts() {
        one = start();
        two = start();
        Connection first = connect(one, two);
        dialer = first.dialer();
        acceptor = first.acceptor();
    }

    @Test
    void aDialOpensOneConnectionAtEachEnd() {
        assertThat(dialer.opened().direction()).isEqualTo(Direction.OUTBOUND);
        assertThat(dialer.opened().remote()).isEqualTo(two.address());
        assertThat(acceptor.opened().direction()).isEqualTo(Direction.INBOUND);
        assertThat(acceptor.opened().remote().host()).isEqualTo(one.address().host());
        assertThat(acceptor.opened().remote().port())
                .as("a port that nobody can dial")
                .isNotEqualTo(one.address().port());
        assertThatNothingElseIsReported();
    }

    @Test
    void idsAndNoncesAreNotUsedAgain() {
        dialer.close();
        acceptor.expectClose();

        Connection next = connect(one, two);

        assertThat(next.dialer().id()).isNotEqualTo(dialer.id());
        assertThat(next.acceptor().id()).isNotEqualTo(acceptor.id());
        assertThat(List.of(dialer, acceptor, next.dialer(), next.acceptor()))
                .map(end -> end.opened().nonce())
                .doesNotHaveDuplicates();
    }

    @Test
    void aFailedDialIsReportedOnceUnderItsAddress() {
        Host gone = start();
        gone.shutDown();

        one.perform(new Dial(gone.address()));

        assertThat(one.next())
                .isInstanceOfSatisfying(
                        DialFailed.class, failed -> assertThat(failed.address()).isEqualTo(gone.address()));
        assertThatNothingElseIsReported();
    }

    @Test
    void aConnectionIsReportedBeforeItsFirstMessage() {
        one.perform(new Dial(two.address()));
        opened(one).send(1);

        opened(two).expect(1);
    }

    @Test
    void messagesArriveOnceAndInOrderInBothDirections() {
        for (int i = 0; i < MANY; i++) {
            dialer.send(i);
            acceptor.send(i);
        }

        for (int i = 0; i < MANY; i++) {
            acceptor.expect(i);
            dialer.expect(i);
        }
        assertThatNothingElseIsReported();
    }

    @Test
    void aBinaryMessageAndThoseBehindItWaitUntilTheReceiversHandshakeIsDone() {
        dialer.send(1);
        acceptor.expect(1);
        dialer.handshakeDone(Encoding.CBOR);
        dialer.send(2);
        dialer.send(3);
        assertThatNothingElseIsReported();

        acceptor.handshakeDone(Encoding.CBOR);

        acceptor.expect(2);
        acceptor.expect(3);
    }

    @Test
    void aCloseIsReportedOnceToThePeerAndNeverToTheEndThatAskedForIt() {
        dialer.close();
        dialer.close();

        acceptor.expectClose();
        assertThatNothingElseIsReported();
    }

    @Test
    void aFewMessagesSentBeforeACloseArriveBeforeIt() {
        for (int i = 0; i < READ_AHEAD; i++) {
            acceptor.send(i);
        }
        acceptor.close();

        for (int i = 0; i < READ_AHEAD; i++) {
            dialer.expect(i);
        }
        dialer.expectClose();
    }

    @Test
    void ofABacklogBeforeACloseOnlyTheLastMessagesCanBeLost() {
        for (int i = 0; i < MANY; i++) {
            dialer.send(i);
        }
        dialer.close();

        long arrived = 0;
        for (PeerEvent event = two.next(); !acceptor.isClose(event); event = two.next()) {
            assertThat(event).isEqualTo(acceptor.message(arrived++));
        }
        assertThatNothingElseIsReported();
    }

    @Test
    void actionsOnAClosedConnectionDoNothingAtEitherEnd() {
        dialer.close();
        dialer.send(1);
        acceptor.expectClose();

        acceptor.send(2);
        acceptor.handshakeDone(Encoding.CBOR);
        acceptor.close();

        assertThatNothingElseIsReported();
    }

    @Test
    void aBroadcastSkipsAClosedConnectionAndLeavesTheOthersOpen() {
        Connection second = connect(one, two);
        dialer.close();
        acceptor.expectClose();

        one.perform(new Send(List.of(dialer.id(), second.dialer().id()), new Ping(1, 0)));

        second.acceptor().expect(1);
    }

    @Test
    void anEndThatHasClosedMayStillGetWhatWasUnderWayInOrder() {
        Connection second = connect(one, two);
        acceptor.send(1);
        acceptor.send(2);
        dialer.close();
        acceptor.expectClose();
        second.acceptor().send(3);

        long next = 1;
        for (PeerEvent event = one.next(); !event.equals(second.dialer().message(3)); event = one.next()) {
            assertThat(event).isEqualTo(dialer.message(next++));
        }
    }

    @Test
    void aShutdownSendsTheLastMessagesAndClosesEveryConnection() {
        dialer.send(1);

        one.shutDown();

        acceptor.expect(1);
        acceptor.expectClose();
    }

    /** Takes as long as production takes to give up, so the cases run side by side. */
    @Test
    @Tag("slow")
    void aDeadPathIsReportedWhetherBusyOrIdleButAFrozenPeerIsNot() throws InterruptedException {
        FrozenHost frozen = startFrozen();
        FrozenHost lost = startFrozen();
        one.perform(new Dial(frozen.address()));
        ConnectionId full = opened(one).id();
        PeersResponse large = new PeersResponse(Collections.nCopies(MANY, "h".repeat(MANY)));
        for (int i = 0; i < MANY; i++) {
            one.perform(new Send(full, large));
        }
        one.perform(new Dial(lost.address()));
        End busy = opened(one);
        one.perform(new Dial(lost.address()));
        End idle = opened(one);

        lost.cutOff(2);
        busy.send(1);
        one.perform(new Dial(lost.address()));

        List<PeerEvent> events = List.of(one.next(), one.next(), one.next());
        assertThat(events)
                .contains(new PathLost(busy.id()), new PathLost(idle.id()))
                .hasAtLeastOneElementOfType(DialUnanswered.class);
        assertThatNothingElseIsReported();
    }

    /** An event that is due would come before those of a new connection with a round trip. */
    private void assertThatNothingElseIsReported() {
        Connection probe = connect(two, one);
        probe.dialer().send(-1);
        probe.acceptor().expect(-1);
        probe.acceptor().send(-2);
        probe.dialer().expect(-2);
    }

    private static Connection connect(Host from, Host to) {
        from.perform(new Dial(to.address()));
        return new Connection(opened(from), opened(to));
    }

    private static End opened(Host host) {
        PeerEvent event = host.next();
        assertThat(event).isInstanceOf(ConnectionOpened.class);
        return new End(host, (ConnectionOpened) event);
    }
}
