package io.timecoin.node.shutdown;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.wire.StopMessage;
import java.time.Duration;

/** An input to {@link ShutdownCoordinator}. */
public sealed interface ShutdownEvent {
    /** The process has started. This is the first event and occurs once. */
    record Started() implements ShutdownEvent {}

    /**
     * Requests a shutdown as soon as the chain can tolerate losing this node.
     *
     * @param grace the time after which the node stops regardless; zero stops it at once, even during an earlier grace
     */
    record Requested(Duration grace) implements ShutdownEvent {}

    /**
     * A masternode has sent a shutdown request, answer, withdrawal or goodbye.
     *
     * @param from the sender's authenticated key
     */
    record Received(PublicKey from, StopMessage message) implements ShutdownEvent {}

    /** The connection with a peer has ended. */
    record Disconnected(PublicKey peer) implements ShutdownEvent {}

    /** A timer that was armed has fired. */
    record TimerFired(ShutdownTimer timer) implements ShutdownEvent {}
}
