package io.timecoin.simulator.network;

import io.timecoin.node.address.PeerAddress;
import io.timecoin.node.core.event.NodeEvent;
import io.timecoin.node.peers.api.PeerEvent;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/** Fixture: simulated links between hosts that only record their events. */
final class BareLinks {
    /** A host whose process never restarts. */
    static final class Recorder implements Endpoint {
        final Deque<PeerEvent> events = new ArrayDeque<>();
        boolean isUp = true;
        private final PeerAddress address;

        private Recorder(PeerAddress address) {
            this.address = address;
        }

        @Override
        public PeerAddress address() {
            return address;
        }

        @Override
        public boolean isUp() {
            return isUp;
        }

        @Override
        public int incarnation() {
            return isUp ? 1 : 2;
        }

        @Override
        public void deliver(NodeEvent event) {
            events.add(((NodeEvent.Peers) event).event());
        }
    }

    final VirtualTime time;
    final LinkConditions conditions;
    final VirtualLinks links;
    private final List<Recorder> hosts = new ArrayList<>();

    BareLinks(long seed) {
        // The first choices of a Random barely differ between small seeds.
        Random random = new Random(new SplittableRandom(seed).nextLong());
        time = new VirtualTime(Instant.EPOCH, random);
        conditions = new LinkConditions(random);
        links = new VirtualLinks(time, conditions, random);
    }

    Recorder add() {
        hosts.add(new Recorder(new PeerAddress("host-" + hosts.size(), 24_100)));
        return hosts.getLast();
    }

    void dial(Recorder from, PeerAddress to) {
        links.dial(from, to, hosts.stream().filter(host -> host.address().equals(to)).findFirst());
    }
}
