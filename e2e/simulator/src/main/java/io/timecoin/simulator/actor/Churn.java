package io.timecoin.simulator.actor;

import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Makes masternodes join and leave at random, one at a time. */
public final class Churn {
    /** Maximum time between two changes, in milliseconds. */
    private static final int PAUSE_MILLIS = 6_000;

    private final VirtualNetwork network;
    private final Random random;
    private final SimulatedRegistrar registrar;
    private final List<VirtualNode> guests;
    private Optional<VirtualNode> changing = Optional.empty();
    private boolean joins;
    private boolean stopped;

    /** Creates churn in which only these nodes join and leave. */
    public Churn(VirtualNetwork network, Random random, SimulatedRegistrar registrar, List<VirtualNode> guests) {
        this.guests = List.copyOf(guests);
        this.network = network;
        this.random = random;
        this.registrar = registrar;
    }

    public void next() {
        if (stopped || !registrar.hasCoins()) {
            return;
        }
        if (isDone()) {
            VirtualNode guest = guests.get(random.nextInt(0, guests.size()));
            changing = Optional.of(guest);
            joins = !registrar.isMember(guest);
            if (joins) {
                registrar.join(guest);
            } else {
                registrar.leave(guest);
            }
        }
        network.after(Duration.ofMillis(random.nextInt(PAUSE_MILLIS)), this::next);
    }

    public void stop() {
        stopped = true;
    }

    public boolean isDone() {
        return changing.map(guest -> registrar.isMember(guest) == joins).orElse(true);
    }
}
