package io.timecoin.node.stopping;

import io.timecoin.node.crypto.PublicKey;
import io.timecoin.node.wire.StopMessage;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** What {@link Stopping} asks to be done, in this order. */
public sealed interface StopEffect {
    /** Send the message to each of these masternodes. */
    record Send(List<PublicKey> to, StopMessage message) implements StopEffect {
        Send(Collection<PublicKey> to, StopMessage message) {
            this(List.copyOf(to), message);
        }

        public Send {
            to = List.copyOf(to);
        }
    }

    /** Give {@link StopEvent.TimerFired} after this time; a timer that is armed again begins anew. */
    record Arm(StopTimer timer, Duration after) implements StopEffect {}

    /**
     * Tell people, once, that the node cannot stop yet.
     *
     * @param lacking how many masternodes must come back before; 0 where it waits for its turn
     */
    record Wait(int lacking) implements StopEffect {}

    /** Stop: nothing may be sent after what was sent before this. */
    record Stop(StopReason reason) implements StopEffect {}

    /** Ask masternodes that do not know the question how far their chains go, and give {@link StopEvent.Probed}. */
    record Probe(List<PublicKey> members) implements StopEffect {
        public Probe {
            members = List.copyOf(members);
        }
    }
}
