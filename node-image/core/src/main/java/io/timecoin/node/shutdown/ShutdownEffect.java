package io.timecoin.node.shutdown;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.wire.StopMessage;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** An effect that {@link ShutdownCoordinator} asks its caller to perform, in order. */
public sealed interface ShutdownEffect {
    /** Sends the message to each of these masternodes. */
    record Send(List<PublicKey> to, StopMessage message) implements ShutdownEffect {
        Send(Collection<PublicKey> to, StopMessage message) {
            this(List.copyOf(to), message);
        }

        public Send {
            to = List.copyOf(to);
        }
    }

    /** Delivers {@link ShutdownEvent.TimerFired} after this time. Arming a timer again restarts it. */
    record Arm(ShutdownTimer timer, Duration after) implements ShutdownEffect {}

    /**
     * Reports, once, that the node cannot stop yet.
     *
     * @param lacking how many masternodes must come back first; 0 if the node only waits for its turn
     */
    record Wait(int lacking) implements ShutdownEffect {}

    /** Stops the node. Nothing may be sent after the messages that precede this effect. */
    record Stop(ShutdownReason reason) implements ShutdownEffect {}
}
