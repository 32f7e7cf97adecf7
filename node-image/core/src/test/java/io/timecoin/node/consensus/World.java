package io.timecoin.node.consensus;

import java.time.Duration;

/** The network, timers and host of a simulated member, which decide what it receives and when. */
interface World {
    void send(int from, int to, Packet packet);

    /** Fires the timer later, unless the member crashes first. */
    void arm(SimulatedMember member, ConsensusTimeout timeout, Duration after);

    /** Delivers a response of the member's own host later, unless the member crashes first. */
    void answer(SimulatedMember member, ConsensusEvent event);

    /** Whether the member crashes between two effects. */
    boolean crashesNow(SimulatedMember member);

    /** Receives every effect, in order. */
    void observe(int member, ConsensusEffect effect);
}
