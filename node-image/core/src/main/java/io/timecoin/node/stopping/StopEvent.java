package io.timecoin.node.stopping;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.wire.StopMessage;
import java.time.Duration;

/** What {@link Stopping} is told. */
public sealed interface StopEvent {
    /** The process has started; the first event, once. */
    record Started() implements StopEvent {}

    /**
     * The node is to stop when the chain can spare it.
     *
     * @param grace after this time it stops in any case; with none at once, also where it was given some before
     */
    record Told(Duration grace) implements StopEvent {}

    /**
     * A masternode asks, answers or says goodbye.
     *
     * @param from has proven its key
     */
    record Received(PublicKey from, StopMessage message) implements StopEvent {}

    /** The connection with a peer has ended. */
    record Disconnected(PublicKey peer) implements StopEvent {}

    /** A timer that was armed has fired. */
    record TimerFired(StopTimer timer) implements StopEvent {}

    /** A masternode that does not know the question has told how far its chain goes. */
    record Probed(PublicKey member, boolean keepsUp) implements StopEvent {}
}
