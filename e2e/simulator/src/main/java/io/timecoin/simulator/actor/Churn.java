package io.timecoin.simulator.actor;

import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.util.Random;

/** Makes masternodes join and leave at random, one at a time. */
public final class Churn {
    /** Maximum time between two changes, in milliseconds. */
    private static final int PAUSE_MILLIS = 6_000;

    private final VirtualNetwork network;
    private final Random random;
    private final SimulatedRegistrar registrar;
    private final int staying;
    private VirtualNode changing;
    private boolean joins;
    private boolean stopped;

    /** Creates churn in which the first {@code staying} nodes never leave. */
    public Churn(VirtualNetwork network, Random random, SimulatedRegistrar registrar, int staying) {
        this.staying = staying;
        this.network = network;
        this.random = random;
        this.registrar = registrar;
        this.changing = network.node(0);
        this.joins = true;
    }

    public void next() {
        if (stopped || !registrar.hasCoins()) {
            return;
        }
        if (isDone()) {
            changing = network.node(random.nextInt(staying, network.nodes().size()));
            joins = !registrar.isMember(changing);
            if (joins) {
                registrar.join(changing);
            } else {
                registrar.leave(changing);
            }
        }
        network.after(Duration.ofMillis(random.nextInt(PAUSE_MILLIS)), this::next);
    }

    public void stop() {
        stopped = true;
    }

    public boolean isDone() {
        return registrar.isMember(changing) == joins;
    }
}
