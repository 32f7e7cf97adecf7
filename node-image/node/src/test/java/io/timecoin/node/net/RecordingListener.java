package io.timecoin.node.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.crypto.Bytes;
import io.timecoin.node.peers.api.ConnectionId;
import io.timecoin.node.peers.api.Direction;
import io.timecoin.node.wire.LineFault;
import io.timecoin.node.wire.Message;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Records the network's events in order, so that tests can wait for them. */
final class RecordingListener implements PeerNetworkListener {
    private static final long LIMIT_SECONDS = 30;

    /** A recorded event. */
    sealed interface Heard {
        record Opened(ConnectionId id, Direction direction, PeerAddress remote, Bytes nonce) implements Heard {}

        record Encrypted(ConnectionId id, Bytes binding) implements Heard {}

        record Received(ConnectionId id, Message message) implements Heard {}

        record Refused(ConnectionId id, LineFault fault) implements Heard {}

        record Closed(ConnectionId id, String reason) implements Heard {}

        record NotDialled(PeerAddress address, String reason) implements Heard {}
    }

    private final BlockingQueue<Heard> heard = new LinkedBlockingQueue<>();
    private final Queue<Runnable> unhandled = new ConcurrentLinkedQueue<>();
    private final Queue<Runnable> unhandledRequests = new ConcurrentLinkedQueue<>();
    private volatile boolean busy;

    /** Stops handling messages. */
    void beBusy() {
        busy = true;
    }

    /** Resumes handling messages, starting with the queued ones. */
    synchronized void workOff() {
        busy = false;
        for (Queue<Runnable> queue : List.of(unhandled, unhandledRequests)) {
            while (!queue.isEmpty()) {
                queue.remove().run();
            }
        }
    }

    /** Handles one request for blocks while it is busy. */
    synchronized void handleOldestRequest() {
        unhandledRequests.remove().run();
    }

    @Override
    public void connectionOpened(ConnectionId connection, Direction direction, PeerAddress remote, Bytes nonce) {
        heard.add(new Heard.Opened(connection, direction, remote, nonce));
    }

    @Override
    public void connectionEncrypted(ConnectionId connection, Bytes binding) {
        heard.add(new Heard.Encrypted(connection, binding));
    }

    @Override
    public synchronized void messageReceived(ConnectionId connection, Message message, Runnable handled) {
        heard.add(new Heard.Received(connection, message));
        if (busy) {
            (ReadAccounts.isLargeRequest(message) ? unhandledRequests : unhandled).add(handled);
        } else {
            handled.run();
        }
    }

    @Override
    public void lineRefused(ConnectionId connection, LineFault fault, String detail) {
        heard.add(new Heard.Refused(connection, fault));
    }

    @Override
    public void connectionClosed(ConnectionId connection, String reason) {
        heard.add(new Heard.Closed(connection, reason));
    }

    @Override
    public void pathLost(ConnectionId connection) {
        connectionClosed(connection, "dead path");
    }

    @Override
    public void dialUnanswered(PeerAddress address, String reason) {
        dialFailed(address, reason);
    }

    @Override
    public void dialFailed(PeerAddress address, String reason) {
        heard.add(new Heard.NotDialled(address, reason));
    }

    /** Waits for the next event and asserts its type. */
    <T extends Heard> T next(Class<T> kind) throws InterruptedException {
        Heard next = heard.poll(LIMIT_SECONDS, TimeUnit.SECONDS);
        assertThat(next).isInstanceOf(kind);
        return kind.cast(next);
    }

    Message nextMessage() throws InterruptedException {
        return next(Heard.Received.class).message();
    }

    boolean isEmpty() {
        return heard.isEmpty();
    }
}
