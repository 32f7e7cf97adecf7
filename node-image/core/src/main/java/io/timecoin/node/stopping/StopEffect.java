package io.timecoin.node.stopping;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.wire.StopMessage;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** An effect that {@link Stopping} asks its caller to perform, in order. */
public sealed interface StopEffect {
    /** Sends the message to each of these masternodes. */
    record Send(List<PublicKey> to, StopMessage message) implements StopEffect {
        Send(Collection<PublicKey> to, StopMessage message) {
            this(List.copyOf(to), message);
        }

        public Send {
            to = List.copyOf(to);
        }
    }

    /** Delivers {@link StopEvent.TimerFired} after this time. Arming a timer again restarts it. */
    record Arm(StopTimer timer, Duration after) implements StopEffect {}

    /**
     * Reports, once, that the node cannot stop yet.
     *
     * @param lacking how many masternodes must come back first; 0 if the node only waits for its turn
     */
    record Wait(int lacking) implements StopEffect {}

    /** Stops the node. Nothing may be sent after the messages that precede this effect. */
    record Stop(StopReason reason) implements StopEffect {}

    /** Requests the heights of voters that do not support shutdown requests, and delivers {@link StopEvent.Probed}. */
    record Probe(List<PublicKey> members) implements StopEffect {
        public Probe {
            members = List.copyOf(members);
        }
    }
}
