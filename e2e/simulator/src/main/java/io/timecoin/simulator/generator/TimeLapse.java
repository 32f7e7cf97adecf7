package io.timecoin.simulator.generator;

import io.timecoin.simulator.check.Simulation;
import io.timecoin.simulator.check.Situation;
import io.timecoin.simulator.network.VirtualNetwork;
import io.timecoin.simulator.network.VirtualNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;

/**
 * Takes a generated run through long block intervals and quiet stretches. Mostly all hosts sleep through them, which
 * costs nothing: the expiries of payments, reports and seats follow the wall clock. Ten minutes, which outlast every
 * timer, are also lived through.
 */
public final class TimeLapse {
    /** Time that is lived before each slot of a long interval. A node reads its clock every 10 s. */
    private static final Duration BEFORE_SLOT = Duration.ofSeconds(11);

    /**
     * A voter takes a sleep for an outage, and asks to settle only half a minute after the next probes have ended it.
     * It seats nobody before the next heartbeats either.
     */
    private static final Duration BEFORE_SETTLING = Duration.ofSeconds(110);

    private static final Duration AFTER_SLOT = Duration.ofSeconds(4);

    /** A stretch is at most this many blocks, which the nodes decide when they wake. */
    private static final int MAX_BLOCKS = 150;

    /** The same for a stretch that a run may have several times. */
    private static final int FEW_BLOCKS = 40;

    /** Each node looks for expired payments every two seconds. */
    private static final Duration UNTIL_EXPIRED = Duration.ofSeconds(3);

    private record Stretch(Duration length, Situation situation) {}

    private static final List<Stretch> STRETCHES =
            List.of(
                    new Stretch(Duration.ofMinutes(11), Situation.QUIET_TEN_MINUTES),
                    new Stretch(Duration.ofMinutes(65), Situation.QUIET_HOUR),
                    new Stretch(Duration.ofMinutes(24 * 60 + 30), Situation.QUIET_DAY));

    private final Simulation simulation;
    private final VirtualNetwork network;
    private final Random random;
    private boolean isAwake;
    private Duration beforeSlot = BEFORE_SLOT;

    public TimeLapse(Simulation simulation, VirtualNetwork network, Random random) {
        this.simulation = simulation;
        this.network = network;
        this.random = random;
    }

    /** From now on, skips the middle of each block interval that is long enough. */
    public void skipBetweenSlots() {
        Duration lived = BEFORE_SLOT.plus(AFTER_SLOT);
        if (network.blockInterval().compareTo(lived.multipliedBy(2)) > 0) {
            network.after(
                    lived,
                    () -> {
                        Instant wake = network.genesis().schedule().slotAfter(network.now()).minus(beforeSlot);
                        // The timeouts of a shutdown run on the clock that stands still during a sleep.
                        boolean isStopping = network.up().stream().anyMatch(VirtualNode::isStopping);
                        if (!isAwake
                                && !isStopping
                                && network.height() >= network.due()
                                && wake.isAfter(network.now())) {
                            network.time().sleep(Duration.between(network.now(), wake));
                        }
                        skipBetweenSlots();
                    });
        }
    }

    /** From now on, hosts wake early enough for voters to notice their frozen coins. */
    public void wakeInTimeToSettle() {
        beforeSlot = BEFORE_SETTLING;
    }

    /** Lets a quiet stretch pass, of those that the block interval allows. */
    public void passQuietStretch() {
        List<Stretch> possible =
                STRETCHES.stream()
                        .filter(stretch -> stretch.length().dividedBy(network.blockInterval()) <= MAX_BLOCKS)
                        .toList();
        Stretch stretch = possible.get(random.nextInt(possible.size()));
        if (stretch.equals(STRETCHES.getFirst()) && random.nextInt(network.nodes().size()) == 0) {
            liveThroughTenMinutes();
        } else {
            network.time().sleep(stretch.length());
            network.run(BEFORE_SLOT);
            simulation.reached(stretch.situation());
        }
    }

    /** Lets the payments that are not final expire, if that takes only a few blocks. */
    public void sleepPastExpiry() {
        Duration length = STRETCHES.getFirst().length();
        if (length.dividedBy(network.blockInterval()) <= FEW_BLOCKS) {
            network.time().sleep(length);
            network.run(UNTIL_EXPIRED);
        }
    }

    /** Sleeps until the first slot after this time has passed, and lets the chain catch up. */
    public void sleepPast(Duration length) {
        Instant slot = network.genesis().schedule().slotAfter(network.now().plus(length));
        network.time().sleep(Duration.between(network.now(), slot));
        network.poll(BEFORE_SETTLING, () -> network.reached(network.due()), "the chain catches up");
    }

    public void liveThroughTenMinutes() {
        stayAwakeDuring(() -> network.run(STRETCHES.getFirst().length()));
        simulation.reached(Situation.QUIET_TEN_MINUTES);
    }

    /** Skips no time between slots while the episode lasts. */
    public void stayAwakeDuring(Runnable episode) {
        isAwake = true;
        episode.run();
        isAwake = false;
    }
}
